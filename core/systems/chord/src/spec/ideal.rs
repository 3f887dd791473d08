//! Checks the property `ideal-ring`: at the end of the run, every live member has exactly the right
//! successor list and predecessor.
//!
//! Stabilization needs time to repair the ring, so a wrong pointer is a violation only if the last
//! join, departure or fault lies far enough back. The time allowed is 3(n + r) rounds, for n nodes
//! and successor lists of length r. Each round takes one period and one timeout. If the run ends
//! sooner with a wrong pointer, the property stays unchecked.

use super::names;
use super::ring::{Change, Ring};
use crate::circle::{Peer, Peers};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::{
    Checker, EnvironmentChange, Evaluation, EvaluationContext, RunStatus, Witness,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stages::witness;
use quorumscope_engine::t;
use std::any::Any;

#[derive(Clone)]
pub(crate) struct IdealRing {
    ring: Ring,
    /// The time that stabilization is allowed after the last join or fault.
    bound: Span,
    last_disturbance: Time,
    /// Whether the next change of the environment may be the end of a fault, or a restart.
    is_disturbed: bool,
    is_over: bool,
}

impl IdealRing {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        let ring = Ring::new(scenario);
        let rounds = 3 * (u64::from(scenario.membership.total()) + ring.settings.successors as u64);
        Self {
            bound: (ring.settings.period + ring.settings.timeout).times(rounds),
            ring,
            last_disturbance: Time::ZERO,
            is_disturbed: false,
            is_over: false,
        }
    }

    /// Returns the evidence if the member's successor list or predecessor differs from that of the
    /// ideal ring.
    fn wrong_pointer(&self, peer: Peer, context: &EvaluationContext<'_>) -> Option<Witness> {
        let live = &self.ring.live;
        let pointers = self.ring.pointers(peer.node);
        let ideal_successors: Peers = live
            .successors(peer.id)
            .take(self.ring.settings.successors)
            .collect();
        let ideal_predecessor = live.predecessor(peer.id)?;
        let name = |peer: Peer| context.membership.name(peer.node);
        let sentence = match pointers.predecessor {
            _ if pointers.successors != ideal_successors => {
                let [found, expected] = [&pointers.successors, &ideal_successors]
                    .map(|list| names(&context.membership, list));
                t!(
                    "the successor list of {node} is still {some}, but should be {last}",
                    node = name(peer),
                    some = found,
                    last = expected
                )
            }
            Some(actual) if actual == ideal_predecessor => return None,
            Some(actual) => t!(
                "the predecessor of {node} is still {some}, but should be {last}",
                node = name(peer),
                some = name(actual),
                last = name(ideal_predecessor)
            ),
            None => t!("{node} still has no predecessor", node = name(peer)),
        };
        Some(witness(context.now, &[peer.node], &[], sentence))
    }
}

impl Checker for IdealRing {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn informed(&mut self, now: Time, node: NodeId, fact: &dyn Any) {
        let Some(change) = fact.downcast_ref() else {
            return;
        };
        // A duplicated `notify` can arrive long after its sender has crashed.
        let is_late = matches!(change, &Change::Predecessor(peer) if !self.ring.is_live(peer.node));
        if self.ring.apply(node, change) || is_late || matches!(change, Change::Departure) {
            self.last_disturbance = now;
        }
    }

    fn restarted(&mut self, node: NodeId) {
        self.is_disturbed |= self.ring.remove(&[node]);
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        if self.ring.set_absent(change.down) || self.is_disturbed || !change.fault_free {
            self.last_disturbance = change.now;
        }
        self.is_disturbed = !change.fault_free;
    }

    fn observe(&mut self, status: &RunStatus) {
        self.is_over = status.is_over;
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        if !self.is_over
            || self.ring.live.members().is_empty()
            || self.ring.settings.period == Span::ZERO
        {
            return Some(Evaluation::default());
        }
        let mut members = self.ring.live.members().iter();
        let wrong = members.find_map(|peer| self.wrong_pointer(*peer, context));
        // A wrong pointer is a violation only once stabilization has had its full time.
        let is_due = context.now.since(self.last_disturbance) >= self.bound;
        Some(Evaluation {
            checked: is_due || wrong.is_none(),
            violations: Vec::from_iter(wrong.filter(|_| is_due)),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(if self.ring.settings.period == Span::ZERO {
            t!("Periodic stabilization is off.").into()
        } else {
            t!(
                "It is checked at the end of the run. Stabilization may take {span} after the last join or fault.",
                span = self.bound.to_string()
            )
        })
    }
}
