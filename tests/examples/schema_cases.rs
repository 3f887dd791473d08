//! Prints the parser's results, which `tests/browser/schema.test.mjs` compares with the JSON
//! Schema.
//!
//! The program reads a JSON list of documents, and prints the parser's error for each, or `null` if
//! there is none. It also prints every preset in three forms: as written, canonical, and with its
//! defaults filled in.

use quorumscope_export::source;
use quorumscope_systems::presets;
use serde_json::{Value, json};
use std::io;

fn main() -> serde_json::Result<()> {
    let documents: Vec<Value> = serde_json::from_reader(io::stdin().lock())?;
    let error = |document: &Value| {
        let error = source::scenario(&document.to_string()).err();
        error.map(|error| error.problem.to_string())
    };
    let errors: Vec<Option<String>> = documents.iter().map(error).collect();
    let mut forms = Vec::new();
    for preset in presets::known() {
        let written = preset.document;
        let scenario = preset.scenario();
        let written: Value = serde_json::from_str(written)?;
        let documents = [written, scenario.canonical(), scenario.to_value()];
        forms.push(json!({ "name": preset.name, "documents": documents }));
    }
    println!("{}", json!({ "errors": errors, "presets": forms }));
    Ok(())
}
