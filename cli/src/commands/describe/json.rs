//! Builds the output of `describe --json` from a system's declarations.

use crate::reference::actions::{accepted, accepted_fields};
use crate::reference::parameters::{choices, default_value, derived_from, type_of};
use crate::reference::rules::sentence;
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::text::language::t;
use quorumscope_engine::text::template::capital;
use serde_json::{Value, json};

/// Describes a system's roles, parameters, actions and other declarations, each with its
/// identifier, title and description.
pub(super) fn system_json(spec: &'static Spec) -> Value {
    let roles = spec.roles.iter().map(|role| {
        json!({ "name": role.name, "title": capital(t(role.noun())), "plural": role.plural,
            "least": role.bounds.0, "most": role.bounds.1, "usual": role.default_count, "asks": role.issues_requests,
            "serves": role.serves, "corruptible": role.corruptible })
    });
    let behaviours = spec.behaviours.iter().map(|one| {
        let capable_roles = spec.roles.iter().filter(|role| role.allows(one.by));
        json!({ "name": one.name, "title": t(one.title), "says": t(one.description),
            "knobs": parameters(spec, one.parameters), "by": capable_roles.map(|role| role.name).collect::<Value>() })
    });
    let actions = accepted(spec).map(|one| {
        json!({ "name": one.name, "title": t(one.title), "says": t(one.description), "lasts": one.has_duration,
            "knobs": parameters(spec, &accepted_fields(spec, one)) })
    });
    let kinds = spec.kinds.iter().map(
        |kind| json!({ "name": kind.name, "title": t(kind.title), "says": t(kind.description) }),
    );
    let rules = spec.rules.iter().map(|rule| {
        let mut entry = json!(rule);
        entry["says"] = sentence(spec, rule.description, "").into();
        entry["term"] = spec.rule_term(rule.name).into();
        entry
    });
    let stages = spec.stages.iter().map(|one| {
        json!({ "name": one.name, "title": capital(t(spec.word(one.name))),
            "says": sentence(spec, one.description, ""), "firm": one.is_final })
    });
    let properties = spec.properties.iter().map(|one| {
        json!({ "name": one.name, "title": spec.property_title(one.name), "says": t(one.description),
            "source": one.source })
    });
    let metrics = registry::system(spec.name)
        .metrics()
        .iter()
        .map(|one| json!({ "name": one.name, "title": t(one.title), "says": t(one.description) }));
    let removable_rules = registry::system(spec.name)
        .removable()
        .iter()
        .map(removable);
    json!({
        "name": spec.name, "title": t(spec.title), "says": t(spec.description), "source": spec.source,
        "roles": roles.collect::<Value>(),
        "settings": parameters(spec, spec.parameters),
        "removable_rules": removable_rules.collect::<Value>(),
        "workload": parameters(spec, spec.workload),
        "actions": actions.collect::<Value>(),
        "kinds": kinds.collect::<Value>(),
        "rules": rules.collect::<Value>(),
        "stages": stages.collect::<Value>(),
        "promises": properties.collect::<Value>(),
        "behaviours": behaviours.collect::<Value>(),
        "disks": spec.disk_names().collect::<Value>(),
        "metrics": metrics.collect::<Value>(),
    })
}

/// Describes a removable rule. The fields `bug` and `setup` are `null` if the rule does not declare
/// them.
fn removable(rule: &RemovableRule) -> Value {
    let bug = Some(rule.bug).filter(|url| !url.is_empty());
    let setup = serde_json::from_str::<Value>(rule.setup).ok();
    json!({ "name": rule.name, "title": t(rule.title), "rule": t(rule.rule), "source": rule.source,
        "property": rule.property, "hint": t(rule.hint), "bug": bug, "setup": setup,
        "term": t(rule.term), "alias": rule.alias(),
        "counterexample": serde_json::from_str::<Value>(rule.counterexample).ok() })
}

/// Describes a list of parameters, leaving out the optional fields that do not apply.
fn parameters(spec: &'static Spec, parameters: &[Parameter]) -> Value {
    let entry = |parameter: &Parameter| {
        let type_name = type_of(spec, parameter).replace('`', "");
        let mut entry =
            json!({ "name": parameter.name, "says": t(parameter.description), "takes": type_name });
        if !parameter.title.is_empty() {
            entry["title"] = t(parameter.title).into();
        }
        let choices = choices(spec, parameter);
        if !choices.is_empty() {
            let choice = |(name, title)| json!({ "name": name, "title": title });
            entry["choices"] = choices.into_iter().map(choice).collect();
        }
        if let Some(default) = default_value(parameter, parameters) {
            entry["usual"] = default;
        }
        if parameter.is_required() {
            entry["required"] = true.into();
        }
        if !parameter.voids_guarantees.is_empty() {
            entry["breaks"] = t(parameter.voids_guarantees).into();
        }
        let derived_from_names = derived_from(parameter, parameters);
        if !derived_from_names.is_empty() {
            entry["follows"] = json!(derived_from_names);
        }
        entry
    };
    parameters.iter().map(entry).collect()
}
