//! Removes a rule from a scenario's protocol, restores it, and sets up the exercise of breaking the
//! protocol without it.

use super::variation::Variation;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::removable::{self, RemovableRule, SETTING};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Commentary, Scenario};
use quorumscope_engine::t;

/// Looks up a system's removable rule by name.
#[must_use]
pub fn find(spec: &Spec, name: &str) -> Option<&'static RemovableRule> {
    let mut rules = registry::system(spec.name).removable().iter();
    rules.find(|rule| rule.name == name)
}

/// Returns the rule that a scenario removes, if any.
#[must_use]
pub fn removed(scenario: &Scenario) -> Option<&'static RemovableRule> {
    find(scenario.spec, removable::removed(&scenario.settings)?)
}

/// Returns the translated menu title of the removable rule `name`, or of the choice to remove no
/// rule.
#[must_use]
pub fn title(spec: &Spec, name: &str) -> String {
    match find(spec, name) {
        Some(rule) => t(rule.term).into(),
        None if name == removable::NONE => t!("None").into(),
        None => name.into(),
    }
}

/// Returns the translated label of a setting's value, which may be the name of a removed rule.
#[must_use]
pub(crate) fn choice_label(spec: &Spec, setting: &str, value: &str) -> String {
    match setting {
        SETTING => title(spec, value),
        _ => spec.choice_label(setting, value),
    }
}

/// Returns the scenario with `rule` removed, or with all rules restored if `rule` is `None`.
///
/// A counterexample loses its title and notes, because they describe a violation that may no longer
/// occur.
#[must_use]
pub fn without(scenario: &Scenario, rule: Option<&'static str>) -> Scenario {
    let spec = scenario.spec;
    let mut changed = scenario.clone();
    changed.settings = spec.with(&scenario.settings, SETTING, rule.map(Value::Name));
    let titles = spec
        .properties
        .iter()
        .map(|property| spec.property_title(property.name));
    let mut titles = titles.map(|some| t!("Counterexample to {some}, with a rule removed", some));
    if titles.any(|title| title == scenario.title()) {
        changed.commentary = Commentary::default();
    }
    changed
}

/// Returns the variation that restores all rules, for a comparison run.
#[must_use]
pub fn restored() -> Variation {
    Variation::Setting(SETTING.into(), removable::NONE.into())
}

/// Returns the starting scenario, with `rule` removed, in which the user tries to cause a
/// violation.
///
/// # Errors
/// Rejects a rule whose set-up is invalid.
pub fn challenge(spec: &Spec, rule: &RemovableRule) -> Result<Scenario, Problem> {
    let mut document: serde_json::Value = rule.setup.parse().unwrap_or_default();
    document["protocol"] = spec.name.into();
    document["settings"][SETTING] = rule.name.into();
    Scenario::from_value(&document)
}
