//! Builds the schemas of the top-level fields, as far as they are the same for every system.

use super::Properties;
use super::types::{
    closed, described, integer, list, ms, nullable, one_of, open, properties, text, when,
    with_default,
};
use crate::reference::latency::{FieldType, LatencyField, MODELS, Model};
use crate::reference::top_level::{MAIN_FIELDS, OTHER_FIELDS};
use quorumscope_engine::base::json::MAX_WHOLE;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::KNOWN_REGIONS;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::scenario::{
    Commentary, MAX_NAME_CHARACTERS, Note, Scenario, VERSION, costs,
};
use quorumscope_engine::text::language::t;
use serde_json::{Value, json};

const MAX_ACTIONS: usize = 10_000;
const MAX_REGIONS: usize = 64;

/// Returns the schema of every top-level field. Fields that have only a description here are
/// narrowed by each system.
pub(super) fn top_level(specs: &[&'static Spec]) -> Properties {
    let defaults = Scenario::default().to_value();
    let field = |(name, description): (&str, &str)| {
        let defaulted = |schema| with_default(schema, defaults[name].clone());
        let schema = match name {
            "$schema" => json!({ "type": "string" }),
            "version" => json!({ "const": VERSION }),
            "protocol" => one_of(specs.iter().map(|spec| (spec.name, t(spec.title)))),
            "seed" => {
                let any_text = json!({ "type": "string", "minLength": 1 });
                defaulted(json!({ "anyOf": [integer(0, MAX_WHOLE), any_text] }))
            }
            "latency" => defaulted(latency()),
            "fifo" => json!({ "type": "boolean" }),
            costs::PROCESSING => {
                nullable(json!({ "type": "number", "minimum": 0, "maximum": costs::MAX }))
            }
            costs::BANDWIDTH => {
                let limited = json!({ "type": "number", "minimum": 0.001, "maximum": costs::MAX });
                json!({ "anyOf": [limited, { "enum": ["unlimited", null] }] })
            }
            "script" => json!({ "type": "array", "maxItems": MAX_ACTIONS }),
            "until_ms" => defaulted(ms()),
            "title" => text(0, Commentary::MAX_TITLE_CHARACTERS),
            "description" => text(0, Commentary::MAX_DESCRIPTION_CHARACTERS),
            "names" => names(),
            "request_names" => list(text(1, 12), 0),
            "code" => code(),
            "notes" => notes(),
            _ => json!({}),
        };
        (name.to_owned(), described(schema, description))
    };
    MAIN_FIELDS
        .into_iter()
        .chain(OTHER_FIELDS)
        .map(field)
        .collect()
}

/// Returns the schema of the nodes' display names: a list, or an object keyed by node number.
fn names() -> Value {
    let name = nullable(text(0, MAX_NAME_CHARACTERS));
    let by_number = json!({
        "type": "object",
        "propertyNames": { "pattern": "^[0-9]+$" },
        "additionalProperties": name,
    });
    json!({ "anyOf": [list(name, 0), by_number] })
}

fn notes() -> Value {
    let time_description = "When the note appears, in milliseconds of simulated time.";
    let pause = with_default(json!({ "type": "boolean" }), false);
    let caption = text(1, Note::MAX_CHARACTERS);
    let fields = properties([
        ("at_ms", described(with_default(ms(), 0), time_description)),
        ("text", described(caption, "The text of the note.")),
        ("pause", described(pause, "Playback pauses at the note.")),
    ]);
    let mut schema = list(closed(fields, &["text"]), 0);
    schema["maxItems"] = Commentary::MAX_NOTES.into();
    schema
}

/// Returns the schema of `latency`: an object with a model and its fields, or a plain delay or
/// range.
fn latency() -> Value {
    let names = one_of(MODELS.iter().map(|model| (model.name, model.description)));
    let names = described(names, "The distribution of delays.");
    let mut schema = open(properties([("model", names)]), &["model"]);
    let case = |model: &Model| {
        let fields = model.fields.iter();
        let required = fields.clone().filter(|field| field.default.is_none());
        let required: Vec<&str> = required.map(|field| field.name).collect();
        let mut model_fields = properties([("model", true.into())]);
        model_fields.extend(fields.map(|field| (field.name.into(), latency_field(field))));
        when("model", model.name, closed(model_fields, &required))
    };
    schema["allOf"] = MODELS.iter().map(case).collect();
    let range = json!({ "type": "string", "pattern": r"^[0-9.]+ ?(m?s)?(\.\.[0-9.]+ ?(m?s)?)?$" });
    json!({ "if": { "type": "object" }, "then": schema, "else": { "anyOf": [ms(), range] } })
}

fn latency_field(field: &LatencyField) -> Value {
    let name = || text(1, 64);
    let schema = match field.takes {
        FieldType::Ms => ms(),
        FieldType::Shape => json!({ "type": "number", "minimum": 0.001, "maximum": 100 }),
        FieldType::Regions => {
            let mut regions = list(json!({ "anyOf": [{ "enum": KNOWN_REGIONS }, name()] }), 1);
            regions["maxItems"] = MAX_REGIONS.into();
            regions["uniqueItems"] = true.into();
            regions
        }
        FieldType::Placement => {
            let index = integer(0, MAX_REGIONS as i64 - 1);
            list(json!({ "anyOf": [index, name()] }), 0)
        }
        FieldType::Matrix => list(list(nullable(ms()), 0), 1),
    };
    match field.default {
        Some(default) => described(
            schema,
            &format!("{} Default: {default}.", field.description),
        ),
        None => described(schema, field.description),
    }
}

/// Returns the schema of a user's program: a single source text, or an object with several files.
fn code() -> Value {
    let source = text(0, Code::MAX_BYTES);
    let files = json!({ "type": "object", "additionalProperties": source,
        "minProperties": 1, "maxProperties": Code::MAX_FILES });
    let fields = properties([
        (
            "main",
            described(
                json!({ "type": "string" }),
                "The name of the file that each server starts with.",
            ),
        ),
        (
            "files",
            described(files, "The text of each file, by its name."),
        ),
    ]);
    json!({ "anyOf": [source, closed(fields, &["files"])] })
}
