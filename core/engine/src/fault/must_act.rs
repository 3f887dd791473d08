//! The field `must_act`, with which an action outlasts a change of the scenario's settings.
//!
//! Such an action waits for a leader if it names one, and moves to another node if its own is
//! removed. The page writes the field into the faults and repairs that a visitor makes.

use super::{FaultInjection, NodeArgument, NodeReference, names};
use crate::base::time::{Span, Time};
use crate::fault::reference::lists;
use crate::model::protocol::NodeId;

/// The name of the field.
pub const MUST_ACT: &str = "must_act";

impl FaultInjection {
    /// Whether it queues behind an earlier action that waits, since its meaning depends on that one.
    #[must_use]
    pub fn follows_in_order(&self) -> bool {
        self.must_act && (self.is_bound() || !self.is_resolved() || self.fault.name == names::HEAL)
    }

    /// Whether it pauses this node, or cuts it off.
    #[must_use]
    pub fn sidelines(&self, node: NodeId) -> bool {
        matches!(self.fault.name, names::PAUSE | names::ISOLATE)
            && self.args.node("node") == Some(node)
    }

    /// Whether it was written with this reference, whether or not a run has bound it.
    pub(crate) fn names(&self, reference: NodeReference) -> bool {
        let arguments = self.args.0.iter().chain(&self.written.references.0);
        let all = arguments.flat_map(|(_, value)| lists(value));
        (all.flatten()).any(|node| NodeArgument::decode(*node).reference() == Some(reference))
    }

    /// Its start as the document has it, even if it has waited in a run.
    #[must_use]
    pub fn written_at(&self) -> Time {
        match self.written.starts {
            // A start that has been edited since then is the written one.
            Some((written, real)) if real == self.at => written,
            _ => self.at,
        }
    }

    /// The action as it begins at an instant, which is later than its own if it has waited. It keeps
    /// its duration.
    pub(crate) fn begun_at(mut self, now: Time) -> Self {
        if now > self.at {
            self.written.starts = Some((self.at, now));
            self.move_to(now);
        }
        self
    }

    pub(super) fn move_to(&mut self, at: Time) {
        if at != self.at {
            self.until = (self.until).map(|end| at + end.since(self.at).max(Span(1)));
            self.at = at;
        }
    }
}
