//! Generates the JSON Schema (draft-07) of scenario files from the registries.
//!
//! The schema has the fields common to all systems, and one conditional case per system with its
//! own roles, settings and actions. Equal parts are defined once and referenced.
//!
//! The schema describes the spelling that Quorumscope writes. The parser also accepts other letter
//! cases and quoted numbers. Only the parser checks constraints that involve several fields, such
//! as whether a node's number exists.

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

/// The named schemas under `definitions`, to which other schemas refer.
#[derive(Default)]
struct Definitions(Map<String, Value>);

impl Definitions {
    /// Defines a schema, and returns a reference to it.
    fn define(&mut self, name: &str, schema: Value) -> Value {
        self.0.insert(name.into(), schema);
        reference(name)
    }

    /// Returns a reference to an equal schema that is already defined, or else defines this one as
    /// `name`.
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

/// Returns the schema for the scenarios of the given systems.
#[must_use]
pub fn scenario_schema(specs: &[&'static Spec]) -> Value {
    let mut definitions = Definitions::default();
    definitions.define("node", types::node());
    script::define_actions(specs, &mut definitions);
    let is_default = |spec: &&Spec| *spec == systems::first();
    let case = |spec: &&'static Spec| {
        let mut case = when("protocol", spec.name, system(spec, &mut definitions));
        // Without `protocol`, a preset decides the system, and without either it is the default.
        let preset_condition = if is_default(spec) {
            link_words::or_description(link_words::presets(spec))
        } else {
            link_words::presets(spec)
        };
        let preset_condition = types::properties([("preset", preset_condition)]);
        let preset_condition = open(
            preset_condition,
            if is_default(spec) { &[] } else { &["preset"] },
        );
        case["if"]["anyOf"] = json!([case["if"], preset_condition]);
        case["if"]["required"] = json!([]);
        case
    };
    let cases: Value = specs.iter().map(case).collect();
    let required = (!specs.iter().any(is_default)).then_some("protocol");
    // The common object stays open. Each system's case closes it, since systems have their own
    // top-level fields.
    let mut schema = open(common::top_level(specs), required.as_slice());
    let presets =
        json!({ "anyOf": Value::from_iter(specs.iter().map(|spec| link_words::presets(spec))) });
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

/// Defines the schema of the top-level fields that depend on the system, and returns a reference to
/// it.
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
    // Any other top-level field is either the size of a role, or is simply allowed (`true`) or
    // forbidden (`false`).
    for field in top_level::ALL {
        if properties[field.name].is_null() {
            properties[field.name] = match field.role(spec) {
                Some(role) => count(&spec.roles[role]),
                None => field.applies_to(spec).into(),
            };
        }
    }
    let mut all_fields = link_words::link_parameters(spec, &properties);
    all_fields.extend(properties.as_object().cloned().unwrap_or_default());
    definitions.define(name, closed(all_fields, &[]))
}

/// Returns the schema for the number of nodes in a role.
fn count(role: &Role) -> Value {
    let mut schema = types::integer(role.bounds.0.into(), role.bounds.1.into());
    schema["description"] = format!("The number of {}.", t(role.nouns())).into();
    schema["default"] = role.default_count.into();
    schema
}

/// Returns the schema of a setting. A setting without a default also accepts `null`, which is how
/// it is written.
fn setting(spec: &Spec, parameter: &Parameter, siblings: &[Parameter]) -> Value {
    let mut schema = types::accepted_values(spec, parameter);
    if default_value(parameter, siblings).is_none() {
        schema = nullable(schema);
    }
    types::annotated(schema, parameter, siblings)
}
