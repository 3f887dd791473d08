//! Duplicate suppression with per-peer sequence numbers, as in TCP.
//!
//! A message that causes work is processed once, even if the network duplicates it or a Byzantine
//! node replays it.

use super::numbers::SequenceSet;
use crate::model::protocol::NodeId;

/// A node's sequence number state for each peer.
#[derive(Clone, Debug, Default)]
pub struct Deduplicator {
    /// How many messages were sent to each node.
    sent: Vec<u32>,
    /// The sequence numbers received from each node.
    received: Vec<SequenceSet>,
}

impl Deduplicator {
    /// Allocates the sequence number of the next message to a node.
    pub fn next(&mut self, to: NodeId) -> u32 {
        let sent = at(&mut self.sent, to);
        *sent += 1;
        *sent - 1
    }

    /// Records a received sequence number, and returns whether it is new.
    pub fn receive(&mut self, from: NodeId, number: u32) -> bool {
        at(&mut self.received, from).insert(number)
    }

    /// Returns the state after a restart. All numbers are kept, because old duplicates may still
    /// arrive.
    pub fn rebooted(&self) -> Self {
        self.clone()
    }
}

/// Returns a node's entry in `list`, creating it if it is missing.
fn at<T: Clone + Default>(list: &mut Vec<T>, node: NodeId) -> &mut T {
    if node.index() >= list.len() {
        list.resize(node.index() + 1, T::default());
    }
    &mut list[node.index()]
}
