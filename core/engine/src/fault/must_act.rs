//! The field `must_act`, with which an action outlasts a change of the scenario's settings.
//!
//! Such an action waits for a leader if it names one, and moves to another node if its own is
//! removed. The page writes the field into the faults and repairs that a visitor makes.

use super::{FaultInjection, NodeArgument, NodeReference, names};
use crate::base::time::{Span, Time};
use crate::fault::reference::lists;
use crate::model::knob::Value;
use crate::model::protocol::NodeId;
use crate::model::reserved::unbound;

/// The name of the field. It is kept among an action's arguments, and only if it is true.
pub const MUST_ACT: &str = "must_act";

/// The saved entry of an action that has waited: its written start, and its real one.
const START: &str = "at_ms";

impl FaultInjection {
    /// Whether it has the field [`MUST_ACT`].
    #[doc(hidden)]
    #[must_use]
    pub fn must_act(&self) -> bool {
        self.args.flag(MUST_ACT)
    }

    /// Whether it queues behind an earlier action that waits, since its meaning depends on that one.
    #[doc(hidden)]
    #[must_use]
    pub fn follows_in_order(&self) -> bool {
        self.must_act()
            && (self.is_bound() || !self.is_resolved() || self.fault.name == names::HEAL)
    }

    /// Whether it pauses this node, or cuts it off.
    #[doc(hidden)]
    #[must_use]
    pub fn sidelines(&self, node: NodeId) -> bool {
        matches!(self.fault.name, names::PAUSE | names::ISOLATE)
            && self.args.node("node") == Some(node)
    }

    /// Whether it was written with this reference. The saved arguments of a bound action count too.
    pub(crate) fn names(&self, reference: NodeReference) -> bool {
        let all = self.args.0.iter().flat_map(|(_, value)| lists(value));
        (all.flatten()).any(|node| NodeArgument::decode(*node).reference() == Some(reference))
    }

    /// Its start as the document has it, even if it has waited in a run.
    #[doc(hidden)]
    #[must_use]
    pub fn written_at(&self) -> Time {
        let saved = self.must_act().then(|| unbound::get(&self.args, START));
        match saved.flatten() {
            // A start that has been edited since then is the written one.
            Some(Value::Numbers(times)) if times[1] == self.at.0 as i64 => Time(times[0] as u64),
            _ => self.at,
        }
    }

    /// The action as it begins at an instant, which is later than its own if it has waited. It keeps
    /// its duration.
    pub(crate) fn begun_at(mut self, now: Time) -> Self {
        if now > self.at {
            let times = vec![self.at.0 as i64, now.0 as i64];
            unbound::set(&mut self.args, START, Value::Numbers(times));
            self.move_to(now);
        }
        self
    }

    /// Restores the arguments and the times as they were written.
    pub(super) fn restore_written(&mut self) {
        self.move_to(self.written_at());
        unbound::restore(&mut self.args);
        self.args.0.remove(START);
    }

    fn move_to(&mut self, at: Time) {
        if at != self.at {
            self.until = (self.until).map(|end| at + end.since(self.at).max(Span(1)));
            self.at = at;
        }
    }
}
