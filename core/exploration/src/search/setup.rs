//! Gives a scenario the settings under which its removed rule matters.
//!
//! Some rules make no difference with the default settings, so a removable rule can declare a
//! *setup*: a partial scenario in JSON. Fields that the user has set are never overwritten.

use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::scenario::Scenario;
use serde_json::Value;

/// Applies each field of the rule's setup that the scenario leaves at its default and can accept.
/// Returns those fields in the form `settings.no_op = false`.
pub(super) fn apply(scenario: &mut Scenario, rule: &RemovableRule) -> Vec<String> {
    let setup: Value = rule.setup.parse().unwrap_or_default();
    // A setup with a script is meant for interactive use, and its settings suit only that script.
    if setup.get("script").is_some() {
        return Vec::new();
    }
    let mut fields = leaves(&setup);
    // More servers would renumber the clients that the script names.
    fields.retain(|(path, _)| path != "nodes" || scenario.script.is_empty());
    let mut applied = Vec::new();
    // Two passes, because a field may become valid only after another is set.
    for (path, value) in fields.iter().chain(&fields) {
        let mut document = scenario.canonical();
        let field = path
            .split('.')
            .fold(&mut document, |object, key| &mut object[key]);
        // The canonical document omits defaults, so a field that is present has been set already.
        if !field.is_null() {
            continue;
        }
        field.clone_from(value);
        if let Some(changed) =
            (Scenario::from_value(&document).ok()).filter(|parsed| parsed != scenario)
        {
            *scenario = changed;
            applied.push(format!("{path} = {value}"));
        }
    }
    applied
}

/// Flattens nested objects into their values, each with its dotted path.
fn leaves(object: &Value) -> Vec<(String, &Value)> {
    let mut found = Vec::new();
    for (key, value) in object.as_object().into_iter().flatten() {
        let nested = |(path, leaf)| (format!("{key}.{path}"), leaf);
        if value.is_object() {
            found.extend(leaves(value).into_iter().map(nested));
        } else {
            found.push((key.clone(), value));
        }
    }
    found
}
