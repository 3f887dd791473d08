//! Imports a scenario or a recorded run, and compares a recording with its replay.

use crate::language::translated;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::{recorded, source};
use serde_json::json;
use wasm_bindgen::prelude::wasm_bindgen;

/// Reads a file's text; a trace without a scenario is compared with the run of `present`.
///
/// Returns the JSON form of the result of `import` in `web/src/browser/worker.rs`.
#[wasm_bindgen]
#[must_use]
pub fn read(text: &str, present: &str) -> String {
    // Read in English first, because recordings are in English. On an error, read again in the
    // page's language to get a translated message.
    let attempt = || {
        let found = Scenario::parse(present).and_then(|present| recorded::read(text, &present));
        found.map_err(|problem| problem.to_string())
    };
    let warnings = || Vec::from_iter(source::warnings(text).iter().map(ToString::to_string));
    let result = match attempt().or_else(|_| translated(attempt)) {
        Ok(found) => json!({ "Ok": {
            "document": found.scenario.to_value().to_string(),
            "warnings": translated(warnings),
            "replay": found.verdict.map(|verdict| json!({
                "matches": verdict.same,
                "description": verdict.description,
                "first_difference": verdict.event,
            })),
        }}),
        // A damaged link or a list of several errors says more than the first error alone.
        Err(message) => json!({ "Err": {
            "message": translated(|| source::link_in(text).err().map(|problem| problem.to_string()).or_else(|| several_errors(text))).unwrap_or(message),
            "link": source::link_in(text).ok().flatten(),
            "has_position": source::scenario(text).is_err_and(|error| error.position.is_some()),
        }}),
    };
    result.to_string()
}

/// Returns the errors of a scenario file in one text, if the file has more than one.
fn several_errors(text: &str) -> Option<String> {
    let errors = Vec::from_iter(source::errors(text).iter().map(ToString::to_string));
    (errors.len() > 1).then(|| errors.join("; "))
}
