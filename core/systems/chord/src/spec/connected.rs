//! Checks the property `connected`: every live member has a live successor, and the first live
//! successors form exactly one ring, in identifier order.
//!
//! The checker keeps a copy of all successor lists, and checks the ring whenever a list or the set
//! of live members changes. After a voluntary departure, the check waits for one timeout, so that
//! the notices can arrive. The checker also records whether a violation is due to crashes or to a
//! removed rule.

use super::names;
use super::ring::{Change, Ring};
use crate::circle::{Peer, Peers};
use litemap::LiteMap;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{
    Checker, EnvironmentChange, Evaluation, EvaluationContext, RunStatus, Witness,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stages::witness;
use quorumscope_engine::t;
use std::any::Any;

#[derive(Clone)]
pub(crate) struct Connected {
    pub(crate) ring: Ring,
    membership: Membership,
    /// For each node, the further successors that it would list if no rule were removed.
    omitted: LiteMap<NodeId, Peers>,
    has_restart: bool,
    violation: Option<Witness>,
    /// The cycles of successors at the violation; empty if a member had no live successor.
    pub(crate) cycles: Vec<Vec<Peer>>,
    /// Whether crashes took a member's last live successor, and no removed rule is to blame.
    pub(crate) has_lost_list: bool,
    /// Whether a member has left.
    pub(crate) has_departure: bool,
    /// When the notices of the last departure should have arrived. The ring is not checked before
    /// then.
    postponed_until: Option<Time>,
    is_drained: bool,
}

impl Connected {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        Self {
            ring: Ring::new(scenario),
            membership: scenario.membership,
            omitted: LiteMap::new(),
            has_restart: false,
            violation: None,
            cycles: Vec::new(),
            has_lost_list: false,
            has_departure: false,
            postponed_until: None,
            is_drained: false,
        }
    }

    /// Runs the postponed check if its time has passed. Call this function before changing the
    /// ring.
    fn catch_up(&mut self, now: Time) {
        if let Some(due) = self
            .postponed_until
            .take_if(|due| *due < now || self.is_drained)
        {
            self.check(due.min(now));
        }
    }

    /// Checks the ring and records the first violation, unless the check is postponed.
    fn check(&mut self, now: Time) {
        // If all members crash at one instant, none was ever left without a successor.
        self.violation
            .take_if(|violation| violation.at == now && self.ring.live.members().is_empty());
        if self.violation.is_some() || self.postponed_until.is_some() {
            return;
        }
        let ring = &self.ring;
        let members = ring.live.members().iter();
        for peer in members.filter(|member| ring.first_live_successor(**member).is_none()) {
            // A removed rule is to blame if one of the successors that it left out is still alive.
            let mut omitted = self.omitted.get(&peer.node).into_iter().flatten();
            self.has_lost_list |= !omitted.any(|successor| ring.is_live(successor.node));
            let node = self.membership.name(peer.node);
            let listed = names(&self.membership, &ring.pointers(peer.node).successors);
            let sentence = t!(
                "{node} has no live successor: it lists only {some}",
                node,
                some = listed
            );
            self.violation
                .get_or_insert(witness(now, &[peer.node], &[], sentence));
        }
        // Cycles are checked only if every member has a live successor.
        self.cycles.clear();
        if self.violation.is_none() {
            self.violation = self.check_cycles(now);
            if self.violation.is_some() {
                self.cycles = self.ring.cycles();
            }
        }
    }

    /// Returns the evidence if the ring has split, or is not in identifier order.
    fn check_cycles(&self, now: Time) -> Option<Witness> {
        let cycles = self.ring.cycles();
        let cycle = cycles.iter().min_by_key(|cycle| cycle.len())?;
        let edges = cycle.iter().zip(cycle.iter().cycle().skip(1));
        // A ring in identifier order wraps past zero exactly once.
        let wraps = edges
            .filter(|(from, to): &(&Peer, &Peer)| to.id <= from.id)
            .count();
        let some = || names(&self.membership, cycle);
        let sentence = match (cycles.len(), wraps) {
            (1, 1) => return None,
            (1, _) => t!("the ring is not in identifier order: {some}", some = some()),
            _ => t!(
                "the ring has split, and one part consists of {some}",
                some = some()
            ),
        };
        let nodes: Vec<NodeId> = cycle.iter().map(|peer| peer.node).collect();
        Some(witness(now, &nodes, &[], sentence))
    }
}

impl Checker for Connected {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn informed(&mut self, now: Time, node: NodeId, fact: &dyn Any) {
        self.catch_up(now);
        match fact.downcast_ref() {
            Some(Change::Departure) => {
                self.ring.remove(&[node]);
                self.has_departure = true;
                self.postponed_until = Some(now + self.ring.settings.timeout);
            }
            Some(Change::Omitted(list)) => drop(self.omitted.insert(node, list.clone())),
            Some(change @ Change::Successors(_)) => {
                let joins = self.ring.apply(node, change);
                self.check(now);
                // The successors that a join omitted stay missing until the list next changes.
                if !joins {
                    self.omitted.remove(&node);
                }
            }
            _ => {}
        }
    }

    fn restarted(&mut self, node: NodeId) {
        self.has_restart |= self.ring.remove(&[node]);
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.catch_up(change.now);
        // The operator `|` does not short-circuit, so the flag is always cleared.
        if self.ring.set_absent(change.down) | std::mem::take(&mut self.has_restart) {
            self.check(change.now);
        }
    }

    fn observe(&mut self, status: &RunStatus) {
        self.is_drained = status.is_drained;
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        self.catch_up(context.now);
        let is_checked = self.postponed_until.is_none() && !self.ring.live.members().is_empty();
        Some(Evaluation {
            checked: self.violation.is_some() || is_checked,
            violations: Vec::from_iter(self.violation.clone()),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = t!("A node has just left, and its notices may still be in transit.");
        self.postponed_until.map(|_| why.into())
    }
}
