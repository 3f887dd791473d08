//! The published JSON Schema is current, and its hand-written fields are those of the reader.
//!
//! `tests/browser/schema.test.mjs` checks documents against it with an independent validator.

use super::scenario::{UNKNOWN, offered};
use super::{assert_current, specs};
use quorumscope::reference::schema;
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn whole() -> Value {
    schema::scenario_schema(&specs().collect::<Vec<_>>())
}

fn fields(schema: &Value) -> BTreeSet<String> {
    let properties = schema["properties"].as_object().into_iter().flatten();
    properties.map(|(name, _)| name.clone()).collect()
}

#[test]
fn the_published_file_is_current() {
    assert_current("static/scenario.schema.json", &format!("{:#}\n", whole()));
}

#[test]
fn the_top_level_fields_are_those_of_the_reader() {
    let schema = whole();
    let mut known = offered(&json!({ UNKNOWN: 1 }));
    known.extend(["$schema".into(), "preset".into()]);
    assert_eq!(fields(&schema), known);
    let of_a_note = offered(&json!({ "notes": [{ UNKNOWN: 1 }] }));
    assert_eq!(fields(&schema["properties"]["notes"]["items"]), of_a_note);
}

#[test]
fn the_latency_models_and_their_fields_are_those_of_the_reader() {
    let schema = whole();
    let mut models = BTreeSet::new();
    for case in schema["properties"]["latency"]["then"]["allOf"]
        .as_array()
        .unwrap()
    {
        let model = case["if"]["properties"]["model"]["const"].as_str().unwrap();
        let known = offered(&json!({ "latency": { "model": model, UNKNOWN: 1 } }));
        assert_eq!(fields(&case["then"]), known, "{model}");
        models.insert(model.to_owned());
    }
    assert_eq!(models, offered(&json!({ "latency": { "model": UNKNOWN } })));
}
