//! The names that people see for a system's choices, stages, timers and rounds.
//!
//! An identifier in a scenario, a link or a report never changes, so its declaration may give a
//! better name. All names are English, and are translated where they are shown.

use super::Spec;
use crate::base::table::lookup;
use crate::text::language::t;
use crate::text::template::capital;

impl Spec {
    /// Returns the translated label of a parameter's value, such as `Power of two choices` for
    /// `two-choices`.
    #[must_use]
    pub fn choice_label(&self, parameter: &str, value: &str) -> String {
        let mut parameters = self.parameters.iter().chain(self.workload);
        let declared = parameters.find(|declared| declared.name == parameter);
        let label = declared.and_then(|declared| lookup(declared.labels, value));
        capital(t(label.unwrap_or(value)))
    }

    /// Returns the English name of a stage, a timer, a kind of work or a fact, given its
    /// identifier.
    #[must_use]
    pub fn word<'a>(&self, name: &'a str) -> &'a str {
        let stage = self.stages.iter().find(|stage| stage.name == name);
        (lookup(self.labels, name).or(stage.map(|stage| stage.title))).unwrap_or(name)
    }

    /// Returns the English name of what the system's nodes enter. This is the word for a round,
    /// unless the label `entered-round` says otherwise.
    #[must_use]
    pub fn entered_word(&self) -> Option<&'static str> {
        lookup(self.labels, "entered-round").or(self.words.round)
    }
}
