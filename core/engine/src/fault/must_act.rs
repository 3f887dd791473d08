//! Supports the field `must_act`, which keeps an action effective when the scenario's settings
//! change.
//!
//! Such an action waits for a leader if it names one, and moves to another node if its own is
//! removed. The page sets the field on the faults and repairs that a visitor makes.

use super::{FaultInjection, NodeArgument, NodeReference, names};
use crate::base::time::{Span, Time};
use crate::fault::reference::lists;
use crate::model::protocol::NodeId;

/// The name of the field in a scenario document.
pub const MUST_ACT: &str = "must_act";

impl FaultInjection {
    /// Returns whether the action must queue behind an earlier action that is waiting, because its
    /// meaning depends on that action.
    #[must_use]
    pub fn follows_in_order(&self) -> bool {
        self.must_act && (self.is_bound() || !self.is_resolved() || self.fault.name == names::HEAL)
    }

    /// Returns whether the action pauses or isolates `node`.
    #[must_use]
    pub fn sidelines(&self, node: NodeId) -> bool {
        matches!(self.fault.name, names::PAUSE | names::ISOLATE)
            && self.args.node("node") == Some(node)
    }

    /// Returns whether the action was written with this reference, whether or not a run has bound
    /// it since.
    pub(crate) fn names(&self, reference: NodeReference) -> bool {
        let arguments = self.args.0.iter().chain(&self.written.references.0);
        let node_lists = arguments.flat_map(|(_, value)| lists(value));
        (node_lists.flatten())
            .any(|node| NodeArgument::decode(*node).reference() == Some(reference))
    }

    /// Returns the start time that the scenario document gives, even if the action has waited in a
    /// run.
    #[must_use]
    pub fn written_at(&self) -> Time {
        match self.written.starts {
            // If the start was edited after the wait, the edited time is the written one.
            Some((written, actual)) if actual == self.at => written,
            _ => self.at,
        }
    }

    /// Returns the action as it begins at `now`, which is later than its own start if it has
    /// waited. The action keeps its duration.
    pub(crate) fn begun_at(mut self, now: Time) -> Self {
        if now > self.at {
            self.written.starts = Some((self.at, now));
            self.move_to(now);
        }
        self
    }

    /// Moves the start of the action to `at`, and its end by the same amount.
    pub(super) fn move_to(&mut self, at: Time) {
        if at != self.at {
            // The action lasts at least one microsecond.
            self.until = (self.until).map(|end| at + end.since(self.at).max(Span(1)));
            self.at = at;
        }
    }
}
