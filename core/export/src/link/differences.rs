//! Writes the parameters of a readable link, as the differences between two scenarios.

use super::query::parameters;
use super::sizes;
use quorumscope_engine::scenario::{Scenario, top_level, write_value};
use serde_json::Value;

/// Returns the parameters that turn `from` into `to`, a scenario of the same system. The parameter
/// `n` comes first.
///
/// The result leaves out the script, derived defaults, and values that no parameter can express.
#[must_use]
pub fn differences(from: &Scenario, to: &Scenario) -> Vec<(String, String)> {
    let spec = to.spec;
    let old = from.canonical();
    let new = to.canonical();
    let mut parameters_found = Vec::new();
    let mut add = |word: &str, value: Value| {
        parameters_found.extend(typed(&value).map(|text| (word.into(), text)));
    };
    let is_resized = |role| from.membership.count(role) != to.membership.count(role);
    // Compare the top-level fields, then the sizes of the remaining roles, and then the settings
    // and the workload.
    for field in top_level::ALL {
        let differs = field
            .role(spec)
            .map_or(old[field.name] != new[field.name], is_resized);
        if let Some(word) = field.words.first()
            && differs
        {
            add(word, field.value_in(to));
        }
    }
    for (word, role) in sizes::words(spec) {
        if is_resized(role) && role != spec.main_role() && top_level::find(word).is_none() {
            add(word, to.membership.count(role).into());
        }
    }
    for (section, parameter) in parameters(spec) {
        let name = parameter.name;
        let args = match section {
            "settings" => &to.settings,
            _ => &to.workload,
        };
        if old[section][name] != new[section][name] {
            add(name, args.0.get(name).map_or(Value::Null, write_value));
        }
    }
    parameters_found
}

/// Formats a value as a person would type it in a link, or returns `None` if it has no such form.
fn typed(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        Value::String(text) => Some(text.clone()),
        Value::Array(items) => {
            let separator = if items.first()?.is_array() { "|" } else { "," };
            let items = items.iter().map(|item| typed(item).unwrap_or_default());
            Some(Vec::from_iter(items).join(separator))
        }
        Value::Object(_) if value["model"] == "uniform" => {
            Some(format!("{}..{}", value["min_ms"], value["max_ms"]))
        }
        Value::Object(latency) => typed(latency.get("ms")?),
        _ => Some(value.to_string()),
    }
}
