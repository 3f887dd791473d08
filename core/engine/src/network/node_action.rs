//! Effects of script actions on nodes and single messages, which the simulation applies.

use super::ByzantinePlan;
use crate::base::time::Span;
use crate::primitives::claim::Command;
use crate::primitives::label::Label;
use crate::primitives::node::{DiskState, NodeId};

/// The effect of a script action on nodes; the simulation applies it.
#[derive(Clone, Debug, PartialEq)]
pub enum NodeAction {
    /// Crashes a node; it stays down unless it is restarted.
    Crash(NodeId),
    /// Restarts a node from the state on its disk.
    Restart(NodeId, DiskState),
    /// Makes a node Byzantine.
    Corrupt(NodeId, ByzantinePlan),
    /// Makes a client issue one more request.
    Request {
        /// The client.
        client: NodeId,
        /// Whether it is a read.
        read: bool,
        /// Its key; `None` for a random one.
        key: Option<u32>,
        /// Its service time; `None` for that of the workload.
        work: Option<Span>,
    },
    /// Triggers a scripted event at a node.
    Event {
        /// The node.
        node: NodeId,
        /// The recipient, if the event is a send.
        to: Option<NodeId>,
    },
    /// Forces a node's pending timeout to expire.
    Expire(NodeId),
    /// Gives an operator command to a node; to the leader if none is named.
    Command(Option<NodeId>, Command),
    /// Starts random crashes and repairs.
    RandomCrashes {
        /// The index of the script action, which keys the random draws.
        action: u32,
        /// The node; `None` for all but the clients.
        node: Option<NodeId>,
        /// Mean time to failure.
        mttf: Span,
        /// Mean time to repair.
        mttr: Span,
    },
    /// Ends all ongoing faults.
    Heal,
    /// Drops, delays or duplicates one message in flight.
    Tamper {
        /// The message's number.
        message: u64,
        /// The recipient affected; other recipients of the same message are not.
        to: NodeId,
        /// A pattern that the message must match.
        pattern: MessagePattern,
        /// What to do with it.
        how: Tampering,
    },
    /// Decides what a user-controlled Byzantine node sends to one recipient.
    Dictate {
        /// The number of the held message.
        message: u64,
        /// The recipient.
        to: NodeId,
        /// A pattern that the message must match.
        pattern: MessagePattern,
        /// The name of an alternative message that the protocol offers.
        choice: &'static str,
    },
}

impl NodeAction {
    /// The node at which it causes a step, if it names one.
    pub(crate) const fn stepping_node(&self) -> Option<NodeId> {
        match *self {
            Self::Request { client: node, .. } | Self::Event { node, .. } | Self::Expire(node) => {
                Some(node)
            }
            Self::Command(node, _) => node,
            _ => None,
        }
    }
}

/// Attributes of a message that a script action refers to by number.
///
/// A number is specific to one run: if anything earlier changes, it may belong to another message,
/// or to none. The pattern lets the action find the intended message again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MessagePattern {
    /// Its sender.
    pub from: Option<NodeId>,
    /// The message kind, as a bit mask over kind indices.
    pub kinds: Option<u64>,
    /// Its view.
    pub view: Option<u32>,
    /// Its sequence number.
    pub sequence: Option<u64>,
}

impl MessagePattern {
    /// Whether the pattern is empty, so that only the number identifies the message.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        *self == Self::default()
    }

    /// Whether a message matches.
    #[must_use]
    pub fn matches(&self, from: NodeId, kind: u8, label: Label) -> bool {
        self.from.is_none_or(|wanted| wanted == from)
            && self.kinds.is_none_or(|kinds| kinds >> kind & 1 == 1)
            && self.view.is_none_or(|view| view == label.view)
            && self.sequence.is_none_or(|number| number == label.sequence)
    }
}

/// What can be done to one message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tampering {
    /// Drop it.
    Drop,
    /// Delay it by this span.
    Delay(Span),
    /// Deliver it twice.
    Duplicate,
}
