//! Builds the JSON Schemas of parameter types, and provides helpers that combine schemas.

use super::{Properties, reference};
use crate::reference::actions::NODE_WORDS;
use crate::reference::parameters::{choices, default_value, is_number_or_text, says_more};
use crate::reference::removable;
use quorumscope_engine::base::json::MAX_WHOLE;
use quorumscope_engine::base::time::{MAX_MS, max_ms_of};
use quorumscope_engine::model::parameter::{MAX_CHARACTERS, Parameter, ParameterType};
use quorumscope_engine::model::removable::SETTING;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::text::language::t;
use quorumscope_engine::text::template::capital;
use serde_json::{Value, json};

/// Returns the schema of the values that a parameter accepts in a system.
pub(super) fn accepted_values(spec: &Spec, parameter: &Parameter) -> Value {
    let nodes = || list(reference("node"), 1);
    match parameter.value_type {
        _ if is_number_or_text(parameter) => {
            let number = match parameter.value_type {
                ParameterType::Number { min, max } => integer(min, max),
                _ => integer(-MAX_WHOLE, MAX_WHOLE),
            };
            json!({ "anyOf": [number, text(1, MAX_CHARACTERS)] })
        }
        ParameterType::Node(_) => json!({ "allOf": [reference("node")] }),
        ParameterType::NodeOrAll => nullable(reference("node")),
        ParameterType::Nodes | ParameterType::Members => one_or_more(&reference("node")),
        ParameterType::Groups => list(nodes(), 1),
        ParameterType::Paths => list(nodes(), 0),
        ParameterType::Span => ms(),
        ParameterType::Period => {
            json!({ "type": "number", "exclusiveMinimum": 0, "maximum": max_ms_of(parameter.name) })
        }
        ParameterType::Number { min, max } => integer(min, max),
        ParameterType::Numbers { min, max } => {
            let mut item = integer(min, max);
            if parameter.value_type == ParameterType::SEQUENCES {
                item = json!({ "anyOf": [item, list(integer(1, u16::MAX.into()), 0)] });
            }
            json!({ "anyOf": [integer(min, max), list(item, 1)] })
        }
        ParameterType::Votes => json!({ "type": "integer", "minimum": 1 }),
        ParameterType::TEXT if parameter.name == "body" => {
            let kind = described(json!({ "type": "string" }), "The type of the request.");
            open(properties([("type", kind)]), &["type"])
        }
        ParameterType::Kinds if spec.is_programmable() => {
            one_or_more(&json!({ "type": "string", "minLength": 1 }))
        }
        ParameterType::TEXT => text(1, MAX_CHARACTERS),
        ParameterType::Choice(names) if parameter.name == SETTING => {
            let rules = names.iter().filter_map(|name| removable::find(spec, name));
            let aliases: Vec<_> = rules.map(|rule| (rule.alias(), rule.name)).collect();
            let aliases = aliases
                .iter()
                .map(|(alias, name)| (alias.as_str(), format!("The same as {name}.")));
            let names = names.iter().map(|name| (*name, removable_rule(spec, name)));
            one_of(names.chain(aliases))
        }
        ParameterType::Choice(_) | ParameterType::ByzantineChoice | ParameterType::Disk => {
            let choices = choices(spec, parameter);
            if choices.iter().any(|(name, label)| says_more(label, name)) {
                one_of(choices)
            } else {
                json!({ "enum": spec.names(parameter.value_type) })
            }
        }
        ParameterType::Kinds => {
            let kinds = spec.kinds.iter();
            let kinds = kinds.map(|kind| (kind.name, format!("{}.", capital(t(kind.description)))));
            json!({ "if": { "type": "string" }, "then": { "enum": spec.names(parameter.value_type) }, "else": list(one_of(kinds), 1) })
        }
        ParameterType::Behaviour => one_of(
            spec.behaviours
                .iter()
                .map(|one| (one.name, t(one.description))),
        ),
        ParameterType::Flag => json!({ "type": "boolean" }),
    }
}

/// Describes a value of the setting `broken`: its title, followed by a line for each field of its
/// rule.
fn removable_rule(spec: &Spec, name: &str) -> String {
    let rule = removable::find(spec, name).into_iter();
    let fields = rule.flat_map(|rule| removable::fields(spec, rule));
    let mut lines = vec![format!("{}.", removable::title(spec, name))];
    lines.extend(fields.map(|(label, text)| format!("{}: {text}", capital(label))));
    lines.join("\n")
}

/// Adds the label, description and default of a parameter among `siblings`.
pub(super) fn annotated(schema: Value, parameter: &Parameter, siblings: &[Parameter]) -> Value {
    let mut schema = described(schema, t(parameter.description));
    if !parameter.title.is_empty() {
        schema["title"] = capital(t(parameter.title)).into();
    }
    if let Some(default) = default_value(parameter, siblings) {
        schema["default"] = default;
    }
    schema
}

/// Returns the schema of a node: its number, or any name. The symbolic names are listed so that
/// editors suggest them.
pub(super) fn node() -> Value {
    let words = NODE_WORDS.map(|(word, meaning)| (word, format!("{}.", capital(meaning))));
    let name = json!({ "type": "string", "minLength": 1 });
    json!({ "anyOf": [integer(0, u16::MAX.into()), one_of(words), name] })
}

pub(super) fn described(mut schema: Value, description: &str) -> Value {
    schema["description"] = description.into();
    schema
}

pub(super) fn with_default(mut schema: Value, default: impl Into<Value>) -> Value {
    schema["default"] = default.into();
    schema
}

pub(super) fn integer(min: i64, max: i64) -> Value {
    json!({ "type": "integer", "minimum": min, "maximum": max })
}

pub(super) fn ms() -> Value {
    json!({ "type": "number", "minimum": 0, "maximum": MAX_MS })
}

pub(super) fn text(shortest: usize, longest: usize) -> Value {
    json!({ "type": "string", "minLength": shortest, "maxLength": longest })
}

pub(super) fn list(items: Value, fewest: usize) -> Value {
    let mut schema = json!({ "type": "array" });
    schema["items"] = items;
    if fewest > 0 {
        schema["minItems"] = fewest.into();
    }
    schema
}

/// Returns a schema for a single item or a non-empty list of items.
fn one_or_more(item: &Value) -> Value {
    json!({ "anyOf": [list(item.clone(), 1), item] })
}

pub(super) fn nullable(mut schema: Value) -> Value {
    if let Some(name) = schema["type"].as_str() {
        schema["type"] = json!([name, "null"]);
        return schema;
    }
    json!({ "anyOf": [schema, { "type": "null" }] })
}

/// Returns a schema that accepts one of the given names. Unlike `enum`, this lets an editor show a
/// description for each.
pub(super) fn one_of<'a>(names: impl IntoIterator<Item = (&'a str, impl AsRef<str>)>) -> Value {
    let names = names.into_iter();
    let names = names
        .map(|(name, description)| json!({ "const": name, "description": description.as_ref() }));
    json!({ "oneOf": names.collect::<Value>() })
}

/// Returns the schema of an object that may have further fields.
pub(super) fn open(properties: Properties, required: &[&str]) -> Value {
    let mut schema = json!({ "type": "object" });
    schema["properties"] = properties.into();
    if !required.is_empty() {
        schema["required"] = required.into();
    }
    schema
}

/// Returns the schema of an object that may have only these fields.
pub(super) fn closed(properties: Properties, required: &[&str]) -> Value {
    let mut schema = open(properties, required);
    schema["additionalProperties"] = false.into();
    schema
}

/// Returns a schema that applies `then` to an object whose `field` equals `name`.
pub(super) fn when(field: &str, name: &str, then: Value) -> Value {
    let test = json!({ "properties": { field: { "const": name } }, "required": [field] });
    let mut schema = json!({ "if": test });
    schema["then"] = then;
    schema
}

pub(super) fn properties<const N: usize>(fields: [(&str, Value); N]) -> Properties {
    let fields = fields.into_iter();
    fields.map(|(name, schema)| (name.into(), schema)).collect()
}
