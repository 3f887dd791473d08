//! The hold-back queue: messages that a node has received but not yet delivered (rule 3 in
//! `docs/systems/broadcast.md`).
//!
//! The queue keeps each origin's messages sorted by their number, so a node only has to inspect one
//! message per origin to find the next delivery. The queue also remembers the order of receipt,
//! which decides between several deliverable messages.

use super::Broadcast;
use super::message::Id;
use quorumscope_engine::base::sorted;
use std::collections::VecDeque;
use std::rc::Rc;

/// Undelivered messages, queued per origin. Under ordered delivery, only a queue's head can be
/// next.
#[derive(Clone, Debug)]
pub(super) struct HoldBack {
    /// For each origin, its messages by number, each with its place in the order of receipt.
    by_origin: Vec<VecDeque<(u64, Rc<Broadcast>)>>,
    received: u64,
    len: usize,
}

impl HoldBack {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            by_origin: vec![VecDeque::new(); nodes],
            received: 0,
            len: 0,
        }
    }

    pub(super) const fn len(&self) -> usize {
        self.len
    }

    pub(super) fn insert(&mut self, message: Rc<Broadcast>) {
        let queue = &mut self.by_origin[message.id.origin().index()];
        let place = queue.partition_point(|(_, held)| held.id.number() <= message.id.number());
        debug_assert!(
            place == 0 || queue[place - 1].1.id.number() < message.id.number(),
            "a message is held back at most once"
        );
        queue.insert(place, (self.received, message));
        self.received += 1;
        self.len += 1;
    }

    /// Returns the lowest-numbered message of each origin, with its place in the order of receipt.
    pub(super) fn heads(&self) -> impl Iterator<Item = (u64, &Broadcast)> {
        let heads = self.by_origin.iter().filter_map(VecDeque::front);
        heads.map(|(place, message)| (*place, &**message))
    }

    pub(super) fn remove(&mut self, id: Id) {
        let queue = &mut self.by_origin[id.origin().index()];
        if let Ok(place) = queue.binary_search_by_key(&id.number(), |(_, held)| held.id.number()) {
            queue.remove(place);
            self.len -= 1;
        }
    }

    /// Returns the first `most` messages of each origin, sorted by their order of receipt.
    pub(super) fn in_order(&self, most: usize) -> Vec<&Broadcast> {
        let entries: Vec<_> = self
            .by_origin
            .iter()
            .flat_map(|queue| queue.iter().take(most))
            .collect();
        let order = sorted::by((0..entries.len()).collect(), &|index| [entries[index].0, 0]);
        order.into_iter().map(|index| &*entries[index].1).collect()
    }
}
