//! The JSON Schema (draft-07) of scenario files, generated from the registries.
//!
//! It describes the spelling that Quorumscope writes. The parser also accepts other letter cases
//! and quoted numbers, and it alone checks what depends on several fields, such as a node's number.

mod common;
mod link_words;
mod script;
mod types;

use super::parameters::default_value;
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::scenario::top_level;
use quorumscope_engine::text::language::t;
use quorumscope_systems as systems;
use serde_json::{Map, Value, json};
use types::{closed, nullable, open, when};

/// The fields of an object, by name.
type Properties = Map<String, Value>;

/// The schemas that others refer to.
#[derive(Default)]
struct Definitions(Map<String, Value>);

impl Definitions {
    /// Defines a schema, and returns a reference to it.
    fn define(&mut self, name: &str, schema: Value) -> Value {
        self.0.insert(name.into(), schema);
        reference(name)
    }

    /// Refers to an equal schema if there is one; else defines it.
    fn share(&mut self, name: &str, schema: Value) -> Value {
        match self.0.iter().find(|(_, known)| **known == schema) {
            Some((name, _)) => reference(name),
            None => self.define(name, schema),
        }
    }
}

fn reference(name: &str) -> Value {
    json!({ "$ref": format!("#/definitions/{name}") })
}

/// The schema of the scenarios of these systems.
#[must_use]
pub fn scenario_schema(specs: &[&'static Spec]) -> Value {
    let mut definitions = Definitions::default();
    definitions.define("node", types::node());
    script::define_actions(specs, &mut definitions);
    let is_default = |spec: &&Spec| *spec == systems::first();
    let case = |spec: &&'static Spec| {
        let mut case = when("protocol", spec.name, system(spec, &mut definitions));
        // Without `protocol`, a preset decides the system, and without either it is the default.
        let by_preset = if is_default(spec) {
            link_words::or_description(link_words::presets(spec))
        } else {
            link_words::presets(spec)
        };
        let by_preset = types::properties([("preset", by_preset)]);
        let by_preset = open(by_preset, if is_default(spec) { &[] } else { &["preset"] });
        case["if"]["anyOf"] = json!([case["if"], by_preset]);
        case["if"]["required"] = json!([]);
        case
    };
    let cases: Value = specs.iter().map(case).collect();
    let required = (!specs.iter().any(is_default)).then_some("protocol");
    // Each system closes the object, since it has fields of its own at the top level.
    let mut schema = open(common::top_level(specs), required.as_slice());
    let presets =
        json!({ "anyOf": Value::from_iter(specs.iter().map(|it| link_words::presets(it))) });
    schema["properties"]["preset"] = types::described(
        link_words::or_description(presets),
        "The name of a preset, which the other fields then change. In a preset's own file, this field describes the preset instead.",
    );
    schema["$schema"] = "http://json-schema.org/draft-07/schema#".into();
    schema["title"] = "Quorumscope scenario".into();
    schema["description"] = "The input that determines one run of a simulated system.".into();
    schema["allOf"] = cases;
    schema["definitions"] = definitions.0.into();
    schema
}

/// The top-level fields that depend on the system.
fn system(spec: &'static Spec, definitions: &mut Definitions) -> Value {
    let name = spec.name;
    let roles = spec.roles.iter();
    let membership = roles.map(|role| (role.plural.into(), count(role)));
    let membership = closed(membership.collect(), &[]);
    let mut parameters = |part: &str, parameters: &[Parameter]| {
        let field = |parameter: &Parameter| {
            let schema = setting(spec, parameter, parameters);
            let shared = definitions.share(&format!("{name}.{part}.{}", parameter.name), schema);
            (parameter.name.to_owned(), shared)
        };
        closed(parameters.iter().map(field).collect(), &[])
    };
    let settings = parameters("settings", spec.parameters);
    let workload = parameters("workload", spec.workload);
    let quorum = settings["properties"].get("quorum").cloned();
    let mut properties = json!({
        "cast": membership,
        "quorum": quorum.unwrap_or(Value::Bool(false)),
        "settings": settings,
        "workload": workload,
        "script": { "type": "array", "items": script::action(spec, definitions) },
    });
    for field in top_level::ALL {
        if properties[field.name].is_null() {
            properties[field.name] = match field.role(spec) {
                Some(role) => count(&spec.roles[role]),
                None => field.applies_to(spec).into(),
            };
        }
    }
    let mut all = link_words::link_parameters(spec, &properties);
    all.extend(properties.as_object().cloned().unwrap_or_default());
    definitions.define(name, closed(all, &[]))
}

/// The number of nodes in a role.
fn count(role: &Role) -> Value {
    let mut schema = types::integer(role.bounds.0.into(), role.bounds.1.into());
    schema["description"] = format!("The number of {}.", t(role.nouns())).into();
    schema["default"] = role.default_count.into();
    schema
}

/// A setting without a default value is written as `null`.
fn setting(spec: &Spec, parameter: &Parameter, siblings: &[Parameter]) -> Value {
    let mut schema = types::accepted_values(spec, parameter);
    if default_value(parameter, siblings).is_none() {
        schema = nullable(schema);
    }
    types::annotated(schema, parameter, siblings)
}
