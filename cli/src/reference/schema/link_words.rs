//! Builds the schemas of a link's parameters, such as `preset` and `loss`, which a scenario file
//! also accepts at its top level.

use super::types::{described, integer, list, one_of, properties};
use super::{Properties, reference};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::top_level;
use quorumscope_engine::text::language::t;
use quorumscope_export::link::field_of;
use serde_json::{Value, json};

/// Returns a schema that accepts the names of a system's presets.
pub(super) fn presets(spec: &Spec) -> Value {
    match registry::system(spec.name).presets() {
        [] => false.into(),
        all => json!({ "enum": Value::from_iter(all.iter().map(|preset| preset.name)) }),
    }
}

/// Extends a schema of preset names to accept an object too. In a preset's own file, `preset` is an
/// object that describes the scenario, and the build checks its fields.
pub(super) fn or_description(names: Value) -> Value {
    json!({ "anyOf": Value::from([names, json!({ "type": "object" })]) })
}

/// Returns the schemas of a system's link parameters. `fields` holds the schemas of the scenario
/// fields that the parameters stand for.
pub(super) fn link_parameters(spec: &'static Spec, fields: &Value) -> Properties {
    let percentage = json!({ "type": "number", "minimum": 0, "maximum": 100 });
    let mut parameters = properties([
        ("preset", or_description(presets(spec))),
        (
            "loss",
            described(percentage, "The percentage of all messages that are lost."),
        ),
        (
            "faults",
            described(
                fields["script"].clone(),
                "Actions that are appended to the script.",
            ),
        ),
    ]);
    if !spec.behaviours.is_empty() {
        let nodes = json!({ "anyOf": [integer(0, u16::MAX.into()), list(reference("node"), 0)] });
        let nodes = described(
            nodes,
            "The Byzantine nodes: either a list of nodes, or their number, counted from the first server that can be Byzantine.",
        );
        let names = one_of(
            spec.behaviours
                .iter()
                .map(|behaviour| (behaviour.name, t(behaviour.title))),
        );
        let attack = described(
            json!({ "enum": Value::from_iter(spec.behaviours.iter().map(|behaviour| behaviour.name)) }),
            "A Byzantine behaviour for `f` servers. The clients, settings and faults that the behaviour needs are added too.",
        );
        let behaviour = described(names, "What the Byzantine nodes do.");
        parameters.extend(properties([
            ("f", nodes.clone()),
            ("traitors", nodes),
            ("behaviour", behaviour),
            ("attack", attack),
        ]));
    }
    // Each remaining parameter stands for a scenario field, and takes that field's schema.
    let parameter_names = spec
        .parameters
        .iter()
        .chain(spec.workload)
        .map(|parameter| parameter.name);
    let roles = spec.roles.iter().map(|role| role.plural);
    let words = top_level::ALL.iter().flat_map(|field| field.words).copied();
    for name in parameter_names
        .chain(roles)
        .chain(words)
        .chain(["gap", "timeout"])
    {
        let schema = match field_of(name, spec) {
            // A field that the system merely allows has its schema among the common properties.
            Some(("", key)) if fields[key] == true => {
                json!({ "$ref": format!("#/properties/{key}") })
            }
            Some(("", key)) => fields[key].clone(),
            Some((section, key)) => fields[section]["properties"][key].clone(),
            None => continue,
        };
        parameters.insert(name.into(), schema);
    }
    parameters
}
