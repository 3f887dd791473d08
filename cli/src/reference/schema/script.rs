//! The schemas of script actions and Byzantine behaviours.
//!
//! Each action is defined once for all systems. A system then narrows the names that are its own:
//! its actions, behaviours, message kinds, disk states and choices.

use super::types::{self, closed, described, ms, one_of, open, properties, when, with_default};
use super::{Definitions, Properties, reference};
use crate::reference::actions::{accepted, accepted_fields, note};
use quorumscope_engine::fault::{Behaviour, Fault, MUST_ACT, actions};
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::text::language::t;
use serde_json::{Value, json};

/// Defines the schema `action`, which matches any action that one of these systems accepts.
pub(super) fn define_actions(specs: &[&'static Spec], definitions: &mut Definitions) {
    let start = with_default(ms(), 0);
    let description = "When the action happens, in milliseconds of simulated time.";
    definitions.define("action.at_ms", described(start, description));
    let description = "When the action ends, which must be later than at_ms. Default: never.";
    definitions.define("action.until_ms", described(ms(), description));
    let description = "If true, an action that names the leader waits until there is a leader, and an action whose node is removed moves to another node.";
    let flag = with_default(json!({ "type": "boolean" }), false);
    definitions.define("action.must_act", described(flag, description));
    let mut cases = Vec::new();
    for action in actions::known() {
        if let Some(spec) = specs.iter().find(|spec| (action.applies_to)(spec)) {
            let schema = shared_action(spec, action, definitions);
            cases.push(when("do", action.name, schema));
        }
    }
    let mut schema = open(properties([("do", json!({ "type": "string" }))]), &["do"]);
    schema["allOf"] = cases.into();
    definitions.define("action", schema);
}

/// Defines the part of an action's schema that is the same in every system.
fn shared_action(spec: &Spec, action: &Fault, definitions: &mut Definitions) -> Value {
    let name = format!("action.{}", action.name);
    let mut fields = fields(spec, &name, action.parameters, definitions);
    let description = [t(action.description), note(action).unwrap_or_default()].join(" ");
    fields.insert(
        "do".into(),
        json!({ "description": description.trim_end() }),
    );
    fields.insert("at_ms".into(), reference("action.at_ms"));
    fields.insert(MUST_ACT.into(), reference("action.must_act"));
    if action.has_duration || action.name == "crash" {
        fields.insert("until_ms".into(), reference("action.until_ms"));
    }
    // A behaviour adds its own fields to the action, so the object must stay open.
    let schema = if takes_behaviour(action) {
        open(fields, &required(action.parameters))
    } else {
        closed(fields, &required(action.parameters))
    };
    definitions.define(&name, schema)
}

fn takes_behaviour(action: &Fault) -> bool {
    let mut parameters = action.parameters.iter();
    parameters.any(|parameter| parameter.value_type == ParameterType::Behaviour)
}

/// Whether the names that a parameter accepts differ between systems.
const fn depends_on_system(parameter: &Parameter) -> bool {
    matches!(
        parameter.value_type,
        ParameterType::Kinds
            | ParameterType::Behaviour
            | ParameterType::Disk
            | ParameterType::ByzantineChoice
    )
}

/// Returns the schemas of the parameters of an action or behaviour called `owner`. Parameters that
/// depend on the system accept anything here.
fn fields(
    spec: &Spec,
    owner: &str,
    parameters: &[Parameter],
    definitions: &mut Definitions,
) -> Properties {
    let field = |parameter: &Parameter| {
        let schema = if depends_on_system(parameter) {
            json!({})
        } else if owner.starts_with("action.")
            && matches!(
                parameter.value_type,
                ParameterType::Node(_) | ParameterType::NodeOrAll
            )
        {
            json!({ "anyOf": [types::accepted_values(spec, parameter), types::list(reference("node"), 1)] })
        } else {
            types::accepted_values(spec, parameter)
        };
        let schema = types::annotated(schema, parameter, parameters);
        let shared = definitions.share(&format!("{owner}.{}", parameter.name), schema);
        (parameter.name.to_owned(), shared)
    };
    parameters.iter().map(field).collect()
}

fn required(parameters: &[Parameter]) -> Vec<&'static str> {
    let required = parameters
        .iter()
        .filter(|parameter| parameter.is_required());
    required.map(|parameter| parameter.name).collect()
}

/// Defines the schema of an action in one system's script, and returns a reference to it.
pub(super) fn action(spec: &'static Spec, definitions: &mut Definitions) -> Value {
    let mut parts = vec![reference("action")];
    // Add the fields of each behaviour to the actions that name a behaviour.
    for action in accepted(spec).filter(|action| takes_behaviour(action)) {
        let case = |behaviour_spec: &&Behaviour| {
            let schema = behaviour(spec, action, behaviour_spec, definitions);
            when("behaviour", behaviour_spec.name, schema)
        };
        let cases: Value = spec.behaviours.iter().map(case).collect();
        parts.push(when("do", action.name, json!({ "allOf": cases })));
    }
    // Forbid the fields that this system does not accept.
    for action in accepted(spec) {
        let accepted_parameters = accepted_fields(spec, action);
        let names = action.parameters.iter().map(|parameter| parameter.name);
        let rejected = names.filter(|name| {
            accepted_parameters
                .iter()
                .all(|parameter| parameter.name != *name)
        });
        let rejected: Properties = rejected.map(|name| (name.into(), false.into())).collect();
        if !rejected.is_empty() {
            parts.push(when("do", action.name, open(rejected, &[])));
        }
    }
    // System-specific fields are matched by patterns, because an editor would suggest names from
    // `properties` in every action.
    let behaviour_parameters = spec
        .behaviours
        .iter()
        .flat_map(|behaviour_spec| behaviour_spec.parameters);
    let parameters = accepted(spec).flat_map(|action| action.parameters);
    let system_specific = parameters.chain(behaviour_parameters);
    let system_specific = system_specific.filter(|parameter| depends_on_system(parameter));
    let system_specific = system_specific.map(|parameter| {
        (
            format!("^{}$", parameter.name),
            types::accepted_values(spec, parameter),
        )
    });
    let offered = one_of(accepted(spec).map(|action| (action.name, t(action.title))));
    let mut schema = open(properties([("do", offered)]), &[]);
    schema["patternProperties"] = system_specific.collect::<Properties>().into();
    schema["allOf"] = parts.into();
    definitions.define(&format!("{}.action", spec.name), schema)
}

/// Returns the schema of a behaviour's fields, which stand beside the fields of the action that
/// names the behaviour.
fn behaviour(
    spec: &Spec,
    action: &Fault,
    behaviour: &Behaviour,
    definitions: &mut Definitions,
) -> Value {
    let name = format!("{}.behaviour.{}", spec.name, behaviour.name);
    let mut fields = fields(spec, &name, behaviour.parameters, definitions);
    let action_fields = action.parameters.iter().map(|parameter| parameter.name);
    let action_fields = action_fields.chain(["do", "at_ms", MUST_ACT]);
    for action_field in action_fields.chain(action.has_duration.then_some("until_ms")) {
        fields.insert(action_field.into(), true.into());
    }
    definitions.share(&name, closed(fields, &required(behaviour.parameters)))
}
