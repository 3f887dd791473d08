//! The effects of script actions on nodes and on single messages.
//!
//! A fault that only concerns the network changes the `Network` directly. An action that needs the
//! nodes or the event queue, such as a crash, instead returns a [`NodeAction`] for the simulation
//! to carry out.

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
        /// Whether the request is a read.
        read: bool,
        /// The key of the request, or `None` for a random key.
        key: Option<u32>,
        /// The service time of the request, or `None` to sample it from the workload.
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
    /// Gives an operator's command to a node, or to the leader if no node is named.
    Command(Option<NodeId>, Command),
    /// Starts random crashes and repairs.
    RandomCrashes {
        /// The index of the script action, which keys the random numbers.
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
        /// What to do with the message.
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
    /// Returns the node at which the action causes a step, if the action names one.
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

/// The attributes of a message that a script action refers to by number.
///
/// A message's number is specific to one run. If anything earlier changes, the number may belong to
/// another message, or to none. The pattern lets the action find the intended message again. A
/// field that is `None` matches every message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MessagePattern {
    /// The message's sender.
    pub from: Option<NodeId>,
    /// The message kind, as a bit mask over kind indices.
    pub kinds: Option<u64>,
    /// The view in the message's label.
    pub view: Option<u32>,
    /// The sequence number in the message's label.
    pub sequence: Option<u64>,
}

impl MessagePattern {
    /// Returns whether the pattern is empty, so that only the number identifies the message.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        *self == Self::default()
    }

    /// Returns whether a message matches the pattern.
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
    /// Drops the message.
    Drop,
    /// Delays the message by this span.
    Delay(Span),
    /// Delivers the message twice.
    Duplicate,
}
