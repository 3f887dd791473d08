//! Display names: the standard terms that people see for identifiers that programs rely on.
//!
//! An identifier in a scenario, a link or a report never changes, so its declaration may give a
//! better name. All names are English, and are translated where they are shown.

use crate::audit::properties::{ACCOUNTABLE_SAFETY, NO_FALSE_ACCUSATION};
use crate::base::table::lookup;
use crate::model::membership::Role;
use crate::model::spec::Spec;
use crate::registry::deferred;
use crate::text::language::t;
use crate::text::template::capital;

/// The titles of the properties that the audit adds, without their checkers.
const AUDITED: &[(&str, &str)] = &[
    (NO_FALSE_ACCUSATION.name, NO_FALSE_ACCUSATION.title),
    (ACCOUNTABLE_SAFETY.name, ACCOUNTABLE_SAFETY.title),
];

impl Role {
    /// What one node is called in a sentence: `load balancer`.
    #[must_use]
    pub fn noun(&self) -> &'static str {
        self.shown.map_or(self.name, |name| name.one)
    }

    /// What several are called in a sentence: `load balancers`.
    #[must_use]
    pub fn nouns(&self) -> &'static str {
        self.shown.map_or(self.plural, |name| name.many)
    }

    /// The prefix of a node's number in its short name: `LB`.
    #[must_use]
    pub fn prefix(&self) -> String {
        (self.shown).map_or_else(|| self.letter.into(), |name| name.prefix.into())
    }
}

impl Spec {
    /// The translated title of a property, by its identifier: `Liveness` for `progress`.
    #[must_use]
    pub fn property_title(&self, name: &str) -> String {
        let own = self.properties.iter().find(|own| own.name == name);
        let title = own.map(|own| own.title).or_else(|| lookup(AUDITED, name));
        capital(t(title.filter(|title| !title.is_empty()).unwrap_or(name)))
    }

    /// The translated name of a violation of a property: `Stale read` for `fresh`.
    #[must_use]
    pub fn violation(&self, property: &str) -> String {
        match lookup(deferred::violations(self.name), property) {
            Some(own) => t(own).into(),
            None => crate::t!("{title} violated", title = self.property_title(property)),
        }
    }

    /// The translated textbook term for a rule that traces record; its name if it has none.
    #[must_use]
    pub fn rule_term(&self, name: &'static str) -> &'static str {
        lookup(deferred::terms(self.name), name).map_or(name, t)
    }

    /// The translated label of a parameter's value: `Power of two choices` for `two-choices`.
    #[must_use]
    pub fn choice_label(&self, parameter: &str, value: &str) -> String {
        let mut all = self.parameters.iter().chain(self.workload);
        let own = all.find(|own| own.name == parameter);
        let label = own.and_then(|own| lookup(own.labels, value));
        capital(t(label.unwrap_or(value)))
    }

    /// The English name of a stage, a timer, a kind of work or a fact, by its identifier.
    #[must_use]
    pub fn word<'a>(&self, name: &'a str) -> &'a str {
        let stage = self.stages.iter().find(|stage| stage.name == name);
        (lookup(self.labels, name).or(stage.map(|stage| stage.title))).unwrap_or(name)
    }

    /// The English name of what its nodes enter: a round, unless the label `entered-round` says otherwise.
    #[must_use]
    pub fn entered_word(&self) -> Option<&'static str> {
        lookup(self.labels, "entered-round").or(self.words.round)
    }
}
