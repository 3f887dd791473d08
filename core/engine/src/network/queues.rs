//! Finite queues of messages: router queues and receive buffers.
//!
//! Unlike a lossy link, a queue does not drop messages at random. It delays them as the load grows,
//! and drops them only when it is full.

use crate::base::time::{Span, Time};
use crate::primitives::node::NodeId;

/// The location of a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueAt {
    /// The node's router, through which outgoing messages pass.
    Egress,
    /// The node's receive buffer, through which incoming messages pass.
    Ingress,
}

/// The work that the server of a queue has accepted and does in order of arrival. Only the time at
/// which the server becomes idle is stored.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct ServerBacklog {
    idle_at: Time,
}

impl ServerBacklog {
    /// Returns how long the server stays busy after `now`.
    pub(crate) fn left(self, now: Time) -> Span {
        self.idle_at.since(now)
    }

    /// Accepts work at `now`, and returns when that work will be done.
    pub(crate) fn add(&mut self, now: Time, work: Span) -> Time {
        self.idle_at = self.idle_at.max(now) + work;
        self.idle_at
    }
}

/// A single-server FIFO queue with a constant service time.
///
/// The service time is fixed, so the queue length follows from the time when the server becomes
/// idle. The messages need not be stored.
#[derive(Clone, Debug, PartialEq)]
pub struct Queue {
    pub(super) action: u32,
    pub(super) at: QueueAt,
    node: NodeId,
    service: Span,
    capacity: u64,
    backlog: ServerBacklog,
}

impl Queue {
    /// Creates a queue for at most `capacity` messages, including the message that is being served.
    #[must_use]
    pub const fn new(action: u32, node: NodeId, at: QueueAt, service: Span, capacity: u64) -> Self {
        Self {
            action,
            at,
            node,
            service,
            capacity,
            backlog: ServerBacklog {
                idle_at: Time::ZERO,
            },
        }
    }

    /// Returns whether this is the queue of `node` at the location `at`.
    pub(super) fn is_at(&self, node: NodeId, at: QueueAt) -> bool {
        self.node == node && self.at == at
    }

    /// Returns the queue's length at `now`, and its capacity.
    pub(super) fn occupancy(&self, now: Time) -> (u64, u64) {
        let length = self.backlog.left(now).0.div_ceil(self.service.0.max(1));
        (length.min(self.capacity), self.capacity)
    }

    /// Enqueues a message at `now`, and returns its departure time, or `None` if the queue is full.
    pub(super) fn enqueue(&mut self, now: Time) -> Option<Time> {
        let (length, capacity) = self.occupancy(now);
        if length >= capacity {
            return None;
        }
        Some(self.backlog.add(now, Span(self.service.0.max(1))))
    }
}

impl super::Network {
    /// Returns how much longer the last packet in a node's router queue stays there.
    pub(crate) fn router_wait(&self, node: NodeId, now: Time) -> Span {
        let last_queue = self
            .queues
            .iter()
            .rfind(|queue| queue.is_at(node, QueueAt::Egress));
        last_queue.map_or(Span::ZERO, |queue| queue.backlog.left(now))
    }
}
