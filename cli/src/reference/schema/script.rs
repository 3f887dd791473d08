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
    let says = "When the action happens, in milliseconds of simulated time.";
    definitions.define("action.at_ms", described(start, says));
    let says = "When the action ends, which must be later than at_ms. Default: never.";
    definitions.define("action.until_ms", described(ms(), says));
    let says = "If true, an action that names the leader waits until there is a leader, and an action whose node is removed moves to another node.";
    let flag = with_default(json!({ "type": "boolean" }), false);
    definitions.define("action.must_act", described(flag, says));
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
    let says = [t(action.description), note(action).unwrap_or_default()].join(" ");
    fields.insert("do".into(), json!({ "description": says.trim_end() }));
    fields.insert("at_ms".into(), reference("action.at_ms"));
    fields.insert(MUST_ACT.into(), reference("action.must_act"));
    if action.has_duration || action.name == "crash" {
        fields.insert("until_ms".into(), reference("action.until_ms"));
    }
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
    let those = parameters
        .iter()
        .filter(|parameter| parameter.is_required());
    those.map(|parameter| parameter.name).collect()
}

/// Defines the schema of an action in one system's script, and returns a reference to it.
pub(super) fn action(spec: &'static Spec, definitions: &mut Definitions) -> Value {
    let mut parts = vec![reference("action")];
    for action in accepted(spec).filter(|action| takes_behaviour(action)) {
        let case = |one: &&Behaviour| {
            let schema = behaviour(spec, action, one, definitions);
            when("behaviour", one.name, schema)
        };
        let cases: Value = spec.behaviours.iter().map(case).collect();
        parts.push(when("do", action.name, json!({ "allOf": cases })));
    }
    for action in accepted(spec) {
        let taken = accepted_fields(spec, action);
        let names = action.parameters.iter().map(|parameter| parameter.name);
        let rejected = names.filter(|name| taken.iter().all(|parameter| parameter.name != *name));
        let rejected: Properties = rejected.map(|name| (name.into(), false.into())).collect();
        if !rejected.is_empty() {
            parts.push(when("do", action.name, open(rejected, &[])));
        }
    }
    // System-specific fields are matched by patterns, because an editor would suggest names from
    // `properties` in every action.
    let of_behaviours = spec.behaviours.iter().flat_map(|one| one.parameters);
    let parameters = accepted(spec).flat_map(|action| action.parameters);
    let own = parameters.chain(of_behaviours);
    let own = own.filter(|parameter| depends_on_system(parameter));
    let own = own.map(|parameter| {
        (
            format!("^{}$", parameter.name),
            types::accepted_values(spec, parameter),
        )
    });
    let offered = one_of(accepted(spec).map(|action| (action.name, t(action.title))));
    let mut schema = open(properties([("do", offered)]), &[]);
    schema["patternProperties"] = own.collect::<Properties>().into();
    schema["allOf"] = parts.into();
    definitions.define(&format!("{}.action", spec.name), schema)
}

/// Returns the schema of a behaviour's fields, which stand beside the fields of the action that
/// names the behaviour.
fn behaviour(spec: &Spec, action: &Fault, one: &Behaviour, definitions: &mut Definitions) -> Value {
    let name = format!("{}.behaviour.{}", spec.name, one.name);
    let mut fields = fields(spec, &name, one.parameters, definitions);
    let others = action.parameters.iter().map(|parameter| parameter.name);
    let others = others.chain(["do", "at_ms", MUST_ACT]);
    for other in others.chain(action.has_duration.then_some("until_ms")) {
        fields.insert(other.into(), true.into());
    }
    definitions.share(&name, closed(fields, &required(one.parameters)))
}
