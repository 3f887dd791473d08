//! The checkers of the order of deliveries: FIFO, causal and total.
//!
//! Each checker watches the broadcasts and deliveries that nodes report, and tests every delivery
//! as it happens. The checkers keep their own records, so they do not rely on the vectors or
//! timestamps of the algorithm under test.

use super::{Id, Ledger};
use crate::spec::stages::index::{BROADCAST, DELIVERED};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::check::property::{CheckContext, Checker};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stages::{claimed, witness};
use quorumscope_engine::t;

// Checks that a node delivers each message only after the previous message of the same origin.
#[derive(Clone)]
pub(super) struct FifoOrder(Ledger);

impl FifoOrder {
    pub(super) fn new(scenario: &Scenario) -> Self {
        Self(Ledger::new(scenario))
    }
}

impl Checker for FifoOrder {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let id = match claimed(claim) {
            Some((BROADCAST, label)) => return self.0.broadcast(Id::in_label(label)),
            Some((DELIVERED, label)) => Id::in_label(label),
            _ => return,
        };
        self.0.deliver(context.node, id);
        // Numbers count from 1, so the previous broadcast is at index `number - 2`.
        let previous_index = (id.number() as usize).checked_sub(2);
        let earlier = previous_index
            .and_then(|previous_index| self.0.sent[id.origin().index()].get(previous_index));
        if let Some(earlier) = earlier.filter(|earlier| !self.0.has(context.node, **earlier)) {
            let node = context.membership.name(context.node);
            let message = id.name();
            let predecessor = earlier.name();
            let sentence = t!(
                "{node} delivered {some} before {last}, an earlier message of the same sender",
                node,
                some = message,
                last = predecessor
            );
            let values: [&str; 2] = [&id.plain(), &earlier.plain()];
            (context.breaks).push(witness(context.now, &[context.node], &values, sentence));
        }
    }
}

// Checks that a node delivers a message only after everything that its origin had broadcast or
// delivered before sending it.
#[derive(Clone)]
pub(super) struct CausalOrder {
    ledger: Ledger,
    /// What each node has broadcast or delivered, in order.
    pasts: Vec<PersistentList<Id>>,
    /// For each origin and broadcast, how many entries of the origin's `pasts` list precede it.
    depends_on: Vec<PersistentList<u32>>,
    /// For each node and origin, the length of the prefix of `pasts[origin]` known to be delivered.
    covered: Vec<u32>,
}

impl CausalOrder {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let nodes = usize::from(scenario.total_nodes());
        Self {
            ledger: Ledger::new(scenario),
            pasts: vec![PersistentList::default(); nodes],
            depends_on: vec![PersistentList::default(); nodes],
            covered: vec![0; nodes * nodes],
        }
    }

    /// Returns the first message that causally precedes `id` and that `node` has not delivered.
    fn missing(&mut self, node: NodeId, id: Id) -> Option<Id> {
        let origin = id.origin().index();
        let needed = *self.depends_on[origin].get(id.number() as usize - 1)?;
        let covered = &mut self.covered[self.ledger.place(node, id)];
        while *covered < needed {
            let earlier = *self.pasts[origin].get(*covered as usize)?;
            if !self.ledger.has(node, earlier) {
                return Some(earlier);
            }
            *covered += 1;
        }
        None
    }
}

impl Checker for CausalOrder {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some((stage @ (BROADCAST | DELIVERED), label)) = claimed(claim) else {
            return;
        };
        let node = context.node;
        let id = Id::in_label(label);
        let past = &mut self.pasts[node.index()];
        if stage == BROADCAST {
            self.depends_on[node.index()].push(past.len() as u32);
            return past.push(id);
        // A node's own message is already in its past, from the broadcast.
        } else if id.origin() != node {
            past.push(id);
        }
        self.ledger.deliver(node, id);
        if let Some(earlier) = self.missing(node, id) {
            let nodes = [node, id.origin()];
            let [node, origin] = nodes.map(|node| context.membership.name(node));
            let message = id.name();
            let dependency = earlier.name();
            let sentence = t!(
                "{node} delivered {some} before {last}, which {by} knew when it broadcast {some}",
                node,
                some = message,
                last = dependency,
                by = origin
            );
            let values: [&str; 2] = [&id.plain(), &earlier.plain()];
            context
                .breaks
                .push(witness(context.now, &nodes, &values, sentence));
        }
    }
}

// Checks that no two nodes deliver two messages in opposite orders.
#[derive(Clone)]
pub(super) struct TotalOrder {
    nodes: usize,
    /// How many messages each node has delivered.
    counts: Vec<u32>,
    /// By origin, sequence number and node: the message's 1-based position in that node's delivery
    /// order, or 0 if undelivered.
    places: Vec<PersistentList<u32>>,
    /// For each node pair (a, b): the last message in a's delivery order that b has also delivered,
    /// with its position in that order.
    last_common: Vec<(u32, Id)>,
}

impl TotalOrder {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let nodes = usize::from(scenario.total_nodes());
        Self {
            nodes,
            counts: vec![0; nodes],
            places: vec![PersistentList::default(); nodes],
            last_common: vec![(0, Id(0)); nodes * nodes],
        }
    }

    /// Records a delivery. On a conflict, returns another node and a message that the two nodes
    /// ordered differently relative to `id`.
    fn deliver(&mut self, node: usize, id: Id) -> Option<(NodeId, Id)> {
        let places = &mut self.places[id.origin().index()];
        // Each message has a row in `places`, with one entry per node.
        let row_start = (id.number() as usize - 1) * self.nodes;
        places.pad_to(row_start + self.nodes, &0);
        // A repeated delivery already has a position, and is ignored.
        let own_position = places
            .get_mut(row_start + node)
            .filter(|place| **place == 0)?;
        self.counts[node] += 1;
        *own_position = self.counts[node];
        let mut conflict = None;
        for (other, &place) in (0..self.nodes).zip(places.since(row_start)) {
            if place == 0 || other == node {
                continue;
            }
            self.last_common[node * self.nodes + other] = (self.counts[node], id);
            let last = &mut self.last_common[other * self.nodes + node];
            // The other node delivered `last` after `id`, whereas this node delivered `last` first.
            if last.0 > place {
                conflict = conflict.or(Some((NodeId(other as u16), last.1)));
            } else {
                *last = (place, id);
            }
        }
        conflict
    }
}

impl Checker for TotalOrder {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        if let Some((DELIVERED, label)) = claimed(claim)
            && let id = Id::in_label(label)
            && let Some((other, earlier)) = self.deliver(context.node.index(), id)
        {
            let nodes = [context.node, other];
            let [node, other_name] = nodes.map(|node| context.membership.name(node));
            let first_message = earlier.name();
            let second_message = id.name();
            let sentence = t!(
                "{node} delivered {some} before {last}, but {by} delivered {last} before {some}",
                node,
                some = first_message,
                last = second_message,
                by = other_name
            );
            let values: [&str; 2] = [&earlier.plain(), &id.plain()];
            context
                .breaks
                .push(witness(context.now, &nodes, &values, sentence));
        }
    }
}
