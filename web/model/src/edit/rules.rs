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

/// A rule of a system, by its name.
#[must_use]
pub fn find(spec: &Spec, name: &str) -> Option<&'static RemovableRule> {
    let mut all = registry::system(spec.name).removable().iter();
    all.find(|rule| rule.name == name)
}

/// The rule that a scenario removes.
#[must_use]
pub fn removed(scenario: &Scenario) -> Option<&'static RemovableRule> {
    find(scenario.spec, removable::removed(&scenario.settings)?)
}

/// The translated name that all menus give the removable rule `name`, or the choice to remove none.
#[must_use]
pub fn title(spec: &Spec, name: &str) -> String {
    match find(spec, name) {
        Some(rule) => t(rule.term).into(),
        None if name == removable::NONE => t!("None").into(),
        None => name.into(),
    }
}

/// The translated label of any setting's value, that of a removed rule included.
#[must_use]
pub(crate) fn choice_label(spec: &Spec, setting: &str, value: &str) -> String {
    match setting {
        SETTING => title(spec, value),
        _ => spec.choice_label(setting, value),
    }
}

/// The scenario without this rule, or with all rules for `None`.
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

/// The comparison run with all rules restored.
#[must_use]
pub fn restored() -> Variation {
    Variation::Setting(SETTING.into(), removable::NONE.into())
}

/// The starting scenario, with `rule` removed, in which the user tries to cause a violation.
///
/// # Errors
/// Rejects a rule whose set-up is invalid.
pub fn challenge(spec: &Spec, rule: &RemovableRule) -> Result<Scenario, Problem> {
    let mut document: serde_json::Value = rule.setup.parse().unwrap_or_default();
    document["protocol"] = spec.name.into();
    document["settings"][SETTING] = rule.name.into();
    Scenario::from_value(&document)
}
