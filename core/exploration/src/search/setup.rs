//! Gives a scenario the settings under which its removed rule matters.

use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::scenario::Scenario;
use serde_json::Value;

/// Applies each field of the rule's setup that the scenario leaves at its default and can take.
/// Returns those fields, as `settings.no_op = false`.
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
        let field = path.split('.').fold(&mut document, |it, key| &mut it[key]);
        if !field.is_null() {
            continue;
        }
        field.clone_from(value);
        if let Some(changed) = (Scenario::from_value(&document).ok()).filter(|it| it != scenario) {
            *scenario = changed;
            applied.push(format!("{path} = {value}"));
        }
    }
    applied
}

/// The values in nested objects, by their dotted paths.
fn leaves(object: &Value) -> Vec<(String, &Value)> {
    let mut all = Vec::new();
    for (key, value) in object.as_object().into_iter().flatten() {
        let nested = |(path, leaf)| (format!("{key}.{path}"), leaf);
        if value.is_object() {
            all.extend(leaves(value).into_iter().map(nested))
        } else {
            all.push((key.clone(), value))
        }
    }
    all
}
