//! Rules that a user can remove from a protocol, to see why they are needed.
//!
//! A system lists its [`RemovableRule`]s, and the setting `broken` names the rule to remove. Where
//! the rule would act, the node's code checks for its removal with [`skips!`](crate::skips). Each
//! rule also names the property that it protects, and comes with a scenario in which that property
//! is then violated.

use crate::base::setters::setters;
use crate::check::property::Property;
use crate::model::parameter::{Args, DefaultValue, Parameter, ParameterType};

/// The setting that names the removed rule.
pub const SETTING: &str = "broken";
/// The value of the `broken` setting that removes no rule.
pub const NONE: &str = "none";

/// A rule that a user can remove from a protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RemovableRule {
    /// The value of the `broken` setting that removes this rule; nodes test for it with
    /// [`skips!`](crate::skips).
    pub name: &'static str,
    /// What the literature calls the rule, such as "Election restriction"; a short description if it
    /// has no name there.
    pub term: &'static str,
    /// What the broken protocol does, as a title.
    pub title: &'static str,
    /// The rule of the correct protocol, in one sentence.
    pub rule: &'static str,
    /// A sentence template for what a node does in a step at which the rule would have acted. The
    /// template can use the field `who`, and the fields that the node passes to
    /// [`skips!`](crate::skips).
    pub omission: &'static str,
    /// The paper and section that state the rule.
    pub source: &'static str,
    /// The URL of a public report of such a bug; empty if none is known.
    pub bug: &'static str,
    /// The name of a property that can be violated without the rule. Other properties may be
    /// violated too.
    pub property: &'static str,
    /// A hint on how to violate that property by hand.
    pub hint: &'static str,
    /// The fields of a scenario under which the rule matters, as a JSON object; empty if it matters
    /// by default.
    pub setup: &'static str,
    /// The classes of faults that the rule guards against although its system guarantees nothing
    /// under them, by their names in a search's fault model.
    pub faults: &'static [&'static str],
    /// A short scenario, as JSON, that violates the property without the rule and nothing with it.
    pub counterexample: &'static str,
}

impl RemovableRule {
    /// Creates a rule that protects `property`, with no special `setup` and no bug report.
    #[must_use]
    pub const fn new(name: &'static str, property: &Property) -> Self {
        Self {
            name,
            term: name,
            title: name,
            rule: "",
            omission: "",
            source: "",
            bug: "",
            property: property.name,
            hint: "",
            setup: "",
            faults: &[],
            counterexample: "",
        }
    }

    /// Returns the hyphenated `term`, such as `election-restriction`, which the `broken` setting
    /// accepts in place of `name`.
    #[must_use]
    pub fn alias(&self) -> String {
        alias(self.term)
    }

    setters! {
        term: &'static str,
        counterexample: &'static str,
        title: &'static str,
        rule: &'static str,
        omission: &'static str,
        source: &'static str,
        bug: &'static str,
        hint: &'static str,
        setup: &'static str,
        faults: &'static [&'static str],
    }
}

/// Converts a term to lower case, with hyphens between its words.
pub(crate) fn alias(term: &str) -> String {
    let spell = |sign: char| match sign {
        ' ' | '_' => '-',
        _ => sign.to_ascii_lowercase(),
    };
    term.chars().map(spell).collect()
}

/// Declares the `broken` setting. `values` are [`NONE`], then the names of the removable rules.
#[must_use]
pub const fn parameter(values: &'static [&'static str]) -> Parameter {
    Parameter {
        voids_guarantees: "A rule of the protocol is removed, so nothing is guaranteed.",
        ..Parameter::setting(
            SETTING,
            "Removed rule",
            "Runs the protocol without one of its rules, to show why that rule is needed.",
            ParameterType::Choice(values),
            DefaultValue::Name(NONE),
        )
    }
}

/// Returns the name of the rule that these settings remove, if any.
#[must_use]
pub fn removed(settings: &Args) -> Option<&'static str> {
    settings.name(SETTING).filter(|name| *name != NONE)
}
