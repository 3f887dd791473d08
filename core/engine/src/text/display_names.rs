//! Display names: the standard terms that people see for identifiers that programs rely on.
//!
//! An identifier in a scenario, a link or a report never changes, so a better name is mapped to it
//! here. Each system has a [`DisplayNames`] table; anything it omits is shown by its identifier.
//! All names are English, and are translated where they are shown.

use crate::base::table::lookup;
use crate::model::membership::Role;
use crate::model::spec::Spec;
use crate::registry::deferred;
use crate::registry::linked::registry;
use crate::text;
use crate::text::language::t;
use crate::text::template::capital;
use std::sync::{PoisonError, RwLock};

/// The display names of one system.
#[derive(Clone, Copy, Debug)]
pub struct DisplayNames {
    /// Roles whose identifier is not the standard term.
    pub roles: &'static [RoleName],
    /// Properties: identifier and title.
    pub properties: &'static [(&'static str, &'static str)],
    /// Values of settings: the setting, the value and its label.
    pub choices: &'static [(&'static str, &'static str, &'static str)],
    /// Timers, kinds of work, stages and node facts: identifier and name, in lower case.
    pub words: &'static [(&'static str, &'static str)],
}

impl DisplayNames {
    /// An empty table, to fill in with `..DisplayNames::NONE`.
    pub const NONE: Self = Self {
        roles: &[],
        properties: &[],
        choices: &[],
        words: &[],
    };
}

/// Fallback names for every system that does not give its own.
const SHARED: DisplayNames = DisplayNames {
    properties: &[
        ("agreement", text!("Agreement")),
        ("validity", text!("Validity")),
        ("termination", text!("Termination")),
        ("progress", text!("Liveness")),
        ("order", text!("In-order execution")),
        ("exactly-once", text!("At-most-once execution")),
        ("answer", text!("Correct replies")),
        ("fresh", text!("No stale reads")),
        ("atomic", text!("Linearizability")),
        ("converges", text!("Eventual consistency")),
        ("no-false-accusation", text!("No false accusation")),
        ("accountable-safety", text!("Accountable safety")),
    ],
    choices: &[
        ("arrivals", "closed", text!("Closed loop")),
        ("arrivals", "even", text!("Constant rate")),
        ("arrivals", "poisson", text!("Poisson process")),
        ("work", "constant", text!("Constant")),
        ("work", "exponential", text!("Exponential")),
        ("work", "two-point", text!("Bimodal")),
    ],
    ..DisplayNames::NONE
};

/// What the nodes of one role are called.
#[derive(Clone, Copy, Debug)]
pub struct RoleName {
    /// The lookup key: the role's identifier and title. The identifier alone is ambiguous, because
    /// two systems may both use `server`, and callers do not know the system.
    role: (&'static str, &'static str),
    one: &'static str,
    many: &'static str,
    prefix: &'static str,
}

impl RoleName {
    /// The singular and plural in a sentence, and the prefix of a node's number: `LB` for `LB0`.
    #[must_use]
    pub const fn new(
        role: &Role,
        one: &'static str,
        many: &'static str,
        prefix: &'static str,
    ) -> Self {
        Self {
            role: (role.name, role.title),
            one,
            many,
            prefix,
        }
    }
}

type Table = (&'static str, &'static DisplayNames);

static ADDED: RwLock<Vec<Table>> = RwLock::new(Vec::new());

/// Registers the display names of a system that is defined outside the core, or loaded on demand.
pub fn add(system: &'static str, names: &'static DisplayNames) {
    let mut added = ADDED.write().unwrap_or_else(PoisonError::into_inner);
    added.retain(|(known, _)| *known != system);
    added.push((system, names));
}

fn find<T>(look: impl FnMut(&Table) -> Option<T>) -> Option<T> {
    let added = ADDED.read().unwrap_or_else(PoisonError::into_inner);
    let mut all = registry().display_names.iter().chain(added.iter());
    all.find_map(look)
}

impl Role {
    fn display_name(&self) -> Option<&'static RoleName> {
        let own = |name: &&RoleName| name.role == (self.name, self.title);
        find(|(_, names)| names.roles.iter().find(own))
    }

    /// What one node is called in a sentence: `load balancer`.
    #[must_use]
    pub fn noun(&self) -> &'static str {
        self.display_name().map_or(self.name, |name| name.one)
    }

    /// What several are called in a sentence: `load balancers`.
    #[must_use]
    pub fn nouns(&self) -> &'static str {
        self.display_name().map_or(self.plural, |name| name.many)
    }

    /// The prefix of a node's number in its short name: `LB`.
    #[must_use]
    pub fn prefix(&self) -> String {
        let own = self.display_name();
        own.map_or_else(|| self.letter.into(), |name| name.prefix.into())
    }
}

impl Spec {
    /// Looks in this system's table, then in the shared one.
    fn display_name<T>(&self, look: impl Fn(&DisplayNames) -> Option<T>) -> Option<T> {
        let own = find(|(system, names)| (*system == self.name).then_some(*names));
        own.and_then(&look).or_else(|| look(&SHARED))
    }

    /// The translated title of a property, by its identifier: `Liveness` for `progress`.
    #[must_use]
    pub fn property_title(&self, name: &str) -> String {
        let title = self.display_name(|names| second(names.properties, name));
        capital(t(title.unwrap_or(name)))
    }

    /// The translated textbook term for a rule that traces record; its name if it has none.
    #[must_use]
    pub fn rule_term(&self, name: &'static str) -> &'static str {
        let terms = deferred::lookup(registry().rule_terms, self.name, |it| it.rule_terms);
        terms.and_then(|term| lookup(term, name)).map_or(name, t)
    }

    /// The translated label of a setting's value: `Power of two choices` for `two-choices`.
    #[must_use]
    pub fn choice_label(&self, setting: &str, value: &str) -> String {
        let label = self.display_name(|names| {
            let mut choices = names.choices.iter();
            let found = choices.find(|choice| (choice.0, choice.1) == (setting, value));
            found.map(|choice| choice.2)
        });
        capital(t(label.unwrap_or(value)))
    }

    /// The English name of a timer, a kind of work, a stage or a fact, by its identifier.
    #[must_use]
    pub fn word<'a>(&self, name: &'a str) -> &'a str {
        let word = self.display_name(|names| second(names.words, name));
        word.unwrap_or(name)
    }

    /// The English name of what its nodes enter: a round, unless the word `entered-round` says otherwise.
    #[must_use]
    pub fn entered_word(&self) -> Option<&'static str> {
        let own = self.display_name(|names| second(names.words, "entered-round"));
        own.or(self.words.round)
    }
}

fn second(pairs: &[(&str, &'static str)], first: &str) -> Option<&'static str> {
    let found = pairs.iter().find(|pair| pair.0 == first);
    found.map(|pair| pair.1)
}
