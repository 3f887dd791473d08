//! Configures an algorithm that must be told how many traitors to tolerate.
//!
//! `Spec::derived_default` gives the default of a setting. If that default changes once the system
//! is told the number of traitors, the setting follows that number, unless the scenario gives it a
//! value.

use super::Scenario;
use super::action::ParseContext;
use super::parameter::{read_value, write_value};
use super::resize::is_initial_corruption;
use crate::base::json::Field;
use crate::base::problem::Problem;
use crate::model::parameter::{Parameter, Value};
use crate::t;

/// The name of the extra entry in the settings that tells `Spec::derived_default` the number of
/// traitors.
pub const TRAITORS: &str = "traitor_count";

/// Finds the setting whose default is too low for `count` traitors, and returns it with the value
/// that they need.
fn needed(scenario: &Scenario, count: usize) -> Option<(&'static Parameter, Value)> {
    let spec = scenario.spec;
    spec.parameters.iter().find_map(|setting| {
        let mut args = spec.with(&scenario.settings, setting.name, None);
        let usual_default = (spec.derived_default)(setting.name, &args, &scenario.membership)?;
        args.0.insert(TRAITORS, Value::Number(count as i64));
        let value = (spec.derived_default)(setting.name, &args, &scenario.membership)?;
        (value != usual_default).then_some((setting, value))
    })
}

/// Returns the scenario configured to tolerate `count` traitors.
///
/// # Errors
/// Fails if the setting would exceed a limit of the system, and says which.
pub fn raised(scenario: &Scenario, count: usize) -> Result<Scenario, Problem> {
    let spec = scenario.spec;
    let membership = scenario.membership;
    let mut changed = scenario.clone();
    if let Some((setting, value)) = needed(scenario, count)
        && !scenario.settings.0.contains_key(setting.name)
    {
        let context = ParseContext { membership, spec };
        // Parse the new value, which checks the value against the limits of its type.
        read_value(
            Field::new(&write_value(&value), setting.name),
            setting.value_type,
            &context,
        )?;
        changed.settings = spec.with(&scenario.settings, setting.name, Some(value));
        (spec.check)(&changed.settings, &membership)
            .map_err(|error| Problem::new(error.parameter, t(&error.message)))?;
    }
    Ok(changed)
}

/// Undoes [`raised`], by removing the value that it gives for the scenario's initial traitors.
#[must_use]
pub fn lowered(scenario: &Scenario) -> Scenario {
    let mut changed = scenario.clone();
    let mut plans = Vec::new();
    for action in &scenario.script {
        if is_initial_corruption(action, &scenario.membership) {
            let mut plan = action.unbound().args;
            plan.0.remove("node");
            plans.push(plan);
        }
    }
    // If the traitors have different plans, they were written by hand and so was the setting, which
    // therefore stays.
    if !plans.is_empty()
        && plans.iter().all(|plan| *plan == plans[0])
        && let Some((setting, value)) = needed(scenario, plans.len())
        && scenario.settings.0.get(setting.name) == Some(&value)
    {
        changed.settings = scenario.spec.with(&scenario.settings, setting.name, None);
    }
    changed
}

/// Adapts a scenario after an edit of another setting, such as its algorithm. If `before` was
/// configured for its traitors, then so is the result.
#[must_use]
pub fn following(before: &Scenario, edited: Scenario) -> Scenario {
    let count = before
        .script
        .iter()
        .filter(|action| is_initial_corruption(action, &before.membership))
        .count();
    let unconfigured = lowered(before);
    // Keep the edit as it is if the former settings were not the automatic ones.
    if raised(&unconfigured, count).is_ok_and(|automatic| automatic.settings != before.settings) {
        return edited;
    }
    let mut changed = edited.clone();
    // Reset each setting that was raised automatically, unless the edit has changed that setting.
    for (name, value) in &before.settings.0 {
        if !unconfigured.settings.0.contains_key(name) {
            if edited.settings.0.get(name) != Some(value) {
                return edited;
            }
            changed.settings = changed.spec.with(&changed.settings, name, None);
        }
    }
    raised(&changed, count).unwrap_or(changed)
}
