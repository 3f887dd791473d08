//! Describes a system's removable rules. The setting `broken` runs a protocol without one of them,
//! to show why the rule is needed.

use quorumscope_engine::model::removable::{self, RemovableRule};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::language::t;

/// Returns the protocol rule that the setting `broken: name` disables.
pub(crate) fn find(spec: &Spec, name: &str) -> Option<&'static RemovableRule> {
    let mut rules = registry::system(spec.name).removable().iter();
    rules.find(|rule| rule.name == name)
}

/// Returns the rule that a scenario removes, if any.
pub(crate) fn removed(scenario: &Scenario) -> Option<&'static RemovableRule> {
    find(scenario.spec, removable::removed(&scenario.settings)?)
}

/// Returns the display title of a value of the setting `broken`.
pub(crate) fn title(spec: &Spec, name: &str) -> &'static str {
    find(spec, name).map_or("Correct protocol", |rule| t(rule.title))
}

/// Returns the non-empty fields of a rule, except its title, as pairs of label and text.
#[must_use]
pub fn fields(spec: &Spec, rule: &RemovableRule) -> Vec<(&'static str, String)> {
    let title = spec.property_title(rule.property);
    let identifier_suffix = format!(" ({})", rule.property);
    // Some titles already end in the identifier.
    let property = format!(
        "{}{identifier_suffix}",
        title.trim_end_matches(&identifier_suffix)
    );
    let mut fields = vec![
        ("term", format!("{} ({})", t(rule.term), rule.alias())),
        ("rule", t(rule.rule).into()),
        ("source", rule.source.into()),
        ("property", property),
        ("setup", rule.setup.into()),
        ("hint", t(rule.hint).into()),
        ("bug", rule.bug.into()),
    ];
    fields.retain(|(_, text)| !text.is_empty());
    fields
}

/// Returns the paragraph that introduces the list of a system's removable rules.
#[must_use]
pub fn introduction() -> String {
    format!(
        "The setting `{}` runs the protocol without one of its rules. Each value below gives the \
         rule, a property that can be violated without the rule, and a hint on how to violate that \
         property. The setting also accepts the rule's `term`. A `setup` gives the scenario fields \
         under which the rule matters, and a `bug` is a report of this mistake in a real system.",
        removable::SETTING
    )
}
