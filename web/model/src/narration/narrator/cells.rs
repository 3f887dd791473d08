//! Display text for cells in the replica logs and the inspector, derived from each system's `Spec`.

use quorumscope_engine::analysis::operations::{Operations, key_name};
use quorumscope_engine::model::protocol::LogSlot;
use quorumscope_engine::model::spec::{Spec, Stage};
use quorumscope_engine::t;

/// The terminology for one system's cells in the replica log table.
#[derive(Clone, Copy, Debug)]
pub struct CellTerms(&'static Spec);

impl CellTerms {
    /// Returns the terms of a system.
    #[must_use]
    pub const fn of(spec: &'static Spec) -> Self {
        Self(spec)
    }

    /// Returns whether the cells form a replicated log, whose entries a quorum decides.
    #[must_use]
    pub const fn has_log(self) -> bool {
        self.0.quorums.is_some()
    }

    /// Returns whether nodes vote on each proposal, so that a log entry advances by collecting
    /// votes.
    #[must_use]
    pub fn has_votes(self) -> bool {
        let counted = |stage: &Stage| stage.description.contains("{votes");
        self.has_log() && self.0.stages.iter().any(counted)
    }

    /// Returns the system's name for a round, such as "view". Returns `None` if the cells hold
    /// stored data, which has no round.
    #[must_use]
    pub fn round(self) -> Option<&'static str> {
        let words = self.0.words;
        words
            .round
            .filter(|_| self.has_log() || words.slot.is_none())
    }

    /// Returns the label of a column in which correct nodes hold different values.
    #[must_use]
    pub fn difference(self) -> &'static str {
        match (self.has_votes(), self.has_log()) {
            (true, _) => t!("different values"),
            (false, true) => t!("entries differ"),
            (false, false) => t!("versions differ"),
        }
    }

    /// Returns a hash for comparing a cell's value across replicas, or `None` if the value is not
    /// replicated.
    ///
    /// Outside a log, a cell's digest is a version, a count or a timeout, and identifies no value.
    #[must_use]
    pub fn identity(self, cell: &LogSlot) -> Option<u64> {
        if self.has_log() {
            return cell.digest;
        }
        let value = cell.value.as_deref().filter(|_| self.0.stores_keys())?;
        let mix = |hash: u64, byte| hash.wrapping_mul(257).wrapping_add(u64::from(byte));
        Some(value.bytes().fold(0, mix))
    }

    /// Returns the translated name of a cell's `Stage`, such as "committed", unless the name only
    /// repeats `value`. For a cell without a stage, returns "only votes" in a voting protocol, and
    /// otherwise `None`.
    #[must_use]
    pub fn stage(self, stage: Option<&Stage>, value: &str) -> Option<&'static str> {
        let Some(stage) = stage else {
            return self.has_votes().then(|| t!("only votes"));
        };
        let word = t(self.0.word(stage.name));
        (word != value && t(stage.name) != value).then_some(word)
    }

    /// Returns the display name of a row of votes, which is named after a kind of message or a
    /// fact.
    #[must_use]
    pub fn kind(self, name: &'static str) -> &'static str {
        let kind = self.0.kinds.iter().find(|kind| kind.name == name);
        kind.map_or_else(|| self.0.word(name), |kind| kind.title)
    }
}

/// Returns the translated name of a cell, if it has one. Keys are named as in operations.
#[must_use]
pub fn name(spec: &Spec, cell: &LogSlot) -> Option<String> {
    let name = cell.name.as_deref()?;
    let key = cell.slot.saturating_sub(1) as u32;
    Some(if spec.stores_keys() {
        t!("key {key}", key = key_name(key))
    } else {
        t(name).into()
    })
}

/// Returns the translated value of a cell, in its compact form.
#[must_use]
pub fn value(names: Operations<'_>, value: &str) -> String {
    names.compact(t(value))
}
