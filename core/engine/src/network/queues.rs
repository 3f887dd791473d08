//! Queues of messages. Finite router queues and receive buffers drop under load, not at random.

use crate::base::time::{Span, Time};
use crate::primitives::node::NodeId;

/// The location of a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueAt {
    /// The node's router, which outgoing messages pass.
    Egress,
    /// The node's receive buffer, which incoming messages pass.
    Ingress,
}

/// The work that one server has accepted, and does first come, first served.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct ServerBacklog {
    idle_at: Time,
}

impl ServerBacklog {
    /// How long it stays busy from `now`.
    pub(crate) fn left(self, now: Time) -> Span {
        self.idle_at.since(now)
    }

    /// Accepts work at `now`, and returns when that is done.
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
    /// A queue for at most `capacity` messages, the one being served included.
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

    /// Whether this is the queue of `node` at `at`.
    pub(super) fn is_at(&self, node: NodeId, at: QueueAt) -> bool {
        self.node == node && self.at == at
    }

    /// Its length at `now`, and its capacity.
    pub(super) fn occupancy(&self, now: Time) -> (u64, u64) {
        let inside = self.backlog.left(now).0.div_ceil(self.service.0.max(1));
        (inside.min(self.capacity), self.capacity)
    }

    /// Enqueues a message at `now`; returns its departure time, or `None` if the queue is full.
    pub(super) fn enqueue(&mut self, now: Time) -> Option<Time> {
        let (inside, capacity) = self.occupancy(now);
        if inside >= capacity {
            return None;
        }
        Some(self.backlog.add(now, Span(self.service.0.max(1))))
    }
}

impl super::Network {
    /// How long the last packet in a node's router queue stays there from `now`.
    pub(crate) fn router_wait(&self, node: NodeId, now: Time) -> Span {
        let last = self
            .queues
            .iter()
            .rfind(|queue| queue.is_at(node, QueueAt::Egress));
        last.map_or(Span::ZERO, |queue| queue.backlog.left(now))
    }
}
