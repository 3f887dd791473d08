//! The checkers of which messages are delivered, whatever their order.
//!
//! `Integrity` tests each delivery as it happens. `Completeness` checks validity, agreement and
//! uniform agreement. A missing message may still arrive, so `Completeness` gives a verdict only
//! when the run has ended with no message in flight.

use super::{Id, Ledger};
use crate::spec::stages::index::{BROADCAST, DELIVERED};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{
    CheckContext, Checker, EnvironmentChange, Evaluation, EvaluationContext, RunStatus, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stages::{claimed, witness};
use quorumscope_engine::t;
use std::any::Any;

/// Checks that each delivered message was broadcast, and is delivered only once per node. Also
/// counts broadcasts and deliveries for the metrics.
#[derive(Clone)]
pub(crate) struct Integrity {
    ledger: Ledger,
    pub(crate) broadcasts: u64,
    pub(crate) deliveries: u64,
    pub(crate) last_delivery: Option<Time>,
}

impl Integrity {
    pub(super) fn new(scenario: &Scenario) -> Self {
        Self {
            ledger: Ledger::new(scenario),
            broadcasts: 0,
            deliveries: 0,
            last_delivery: None,
        }
    }

    /// Returns the full ID, including the label, of the broadcast with this origin and number.
    pub(crate) fn find(&self, origin: NodeId, number: u32) -> Option<Id> {
        self.ledger.sent[origin.index()]
            .get(number as usize - 1)
            .copied()
    }

    fn deliver(&mut self, id: Id, context: &mut CheckContext<'_>) {
        self.deliveries += 1;
        self.last_delivery = Some(context.now);
        let was_broadcast = id.number() as usize <= self.ledger.sent[id.origin().index()].len();
        if self.ledger.deliver(context.node, id) && was_broadcast {
            return;
        }
        let node = context.membership.name(context.node);
        let message = id.name();
        let sentence = if was_broadcast {
            t!(
                "{node} delivered {some} a second time",
                node,
                some = message
            )
        } else {
            t!(
                "{node} delivered {some}, which was never broadcast",
                node,
                some = message
            )
        };
        (context.breaks).push(witness(
            context.now,
            &[context.node],
            &[&id.plain()],
            sentence,
        ));
    }
}

impl Checker for Integrity {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match claimed(claim) {
            Some((BROADCAST, label)) => {
                self.broadcasts += 1;
                self.ledger.broadcast(Id::in_label(label));
            }
            Some((DELIVERED, label)) => self.deliver(Id::in_label(label), context),
            _ => {}
        }
    }
}

/// Which messages every correct node must deliver.
#[derive(Clone, Copy)]
pub(super) enum Due {
    /// Every message that a correct node has broadcast, as validity requires.
    BroadcastByCorrect,
    /// Every message that a correct node has delivered, as agreement requires.
    DeliveredByCorrect,
    /// Every message that any node has delivered, as uniform agreement requires.
    DeliveredByAny,
}

/// Checks at the end of a run that every correct node has delivered every message that is due.
#[derive(Clone)]
pub(super) struct Completeness {
    ledger: Ledger,
    due: Due,
    /// The nodes that have never crashed or been silent.
    correct: Vec<NodeId>,
    status: RunStatus,
}

impl Completeness {
    pub(super) fn new(scenario: &Scenario, due: Due) -> Self {
        Self {
            ledger: Ledger::new(scenario),
            due,
            correct: (0..scenario.total_nodes()).map(NodeId).collect(),
            status: RunStatus::default(),
        }
    }

    /// Returns the node, if any, whose broadcast or delivery of `id` obliges all correct nodes to
    /// deliver it.
    fn vouches(&self, id: Id) -> Option<NodeId> {
        let mut correct = self.correct.iter().copied();
        let has_delivered = |node: &NodeId| self.ledger.has(*node, id);
        match self.due {
            Due::BroadcastByCorrect => correct.find(|node| *node == id.origin()),
            Due::DeliveredByCorrect => correct.find(has_delivered),
            Due::DeliveredByAny => (0..self.ledger.sent.len() as u16)
                .map(NodeId)
                .find(has_delivered),
        }
    }

    /// Returns the evidence if a correct node has not delivered `id`. The node `by` is the one that
    /// made the message due.
    fn violation(&self, id: Id, by: NodeId, present: &EvaluationContext<'_>) -> Option<Witness> {
        let lacking = *self
            .correct
            .iter()
            .find(|node| !self.ledger.has(**node, id))?;
        let nodes = [lacking, by];
        let [node, by] = nodes.map(|node| present.membership.name(node));
        let message = id.name();
        let sentence = match self.due {
            Due::DeliveredByCorrect | Due::DeliveredByAny => t!(
                "{by} delivered message {some}, but {node} never did",
                by,
                some = message,
                node
            ),
            Due::BroadcastByCorrect => t!(
                "{by} broadcast message {some}, but {node} never delivered it",
                by,
                some = message,
                node
            ),
        };
        Some(witness(present.now, &nodes, &[&id.plain()], sentence))
    }
}

impl Checker for Completeness {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match claimed(claim) {
            Some((BROADCAST, label)) => self.ledger.broadcast(Id::in_label(label)),
            Some((DELIVERED, label)) => {
                self.ledger.deliver(context.node, Id::in_label(label));
            }
            _ => {}
        }
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.correct.retain(|node| !change.down.contains(node));
    }

    fn restarted(&mut self, node: NodeId) {
        self.correct.retain(|other| *other != node);
    }

    fn observe(&mut self, status: &RunStatus) {
        self.status = *status;
    }

    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        if !self.status.is_quiescent() {
            return Some(Evaluation::default());
        }
        let broadcasts = self
            .ledger
            .sent
            .iter()
            .flat_map(|sent| sent.iter().copied());
        let mut due = broadcasts
            .filter_map(|id| Some((id, self.vouches(id)?)))
            .peekable();
        Some(Evaluation {
            checked: due.peek().is_some(),
            violations: Vec::from_iter(due.find_map(|(id, by)| self.violation(id, by, present))),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why =
            || t!("It is checked at the end of the run, if no message is in flight then.").into();
        (!self.status.is_quiescent()).then(why)
    }
}
