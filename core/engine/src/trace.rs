//! The execution trace: the events that the UI, checkers, golden tests and narration read.
//!
//! Events are numbered in execution order. Each names the event that caused it, so any of them can
//! be traced back to a client's request or a script action. The trace hash covers all events,
//! recorded or not.

pub mod annotation;
pub mod event_log;
pub(crate) mod meter;
pub mod stats;
pub(crate) mod waits;

pub use crate::network::drop_reason::DropReason;
pub use waits::Waits;

use crate::base::time::Time;
use crate::primitives::claim::Claim;
use crate::primitives::label::Label;
use crate::primitives::membership::{Membership, Role};
use crate::primitives::node::NodeId;
use crate::primitives::rule::Rule;
use serde::Serialize;
use std::rc::Rc;

/// An event's index in the total order of the run's events.
pub type EventId = u64;

/// The `cause` of an event that has none.
pub const NO_CAUSE: EventId = u64::MAX;

/// The ID of one send; all copies of a multicast share it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct MessageId(pub u64);

/// Something that happened at a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// The event's ID.
    pub id: EventId,
    /// The time of the event.
    pub at: Time,
    /// The node at which the event occurred.
    pub node: NodeId,
    /// The event that led to this event, or [`NO_CAUSE`].
    pub cause: EventId,
    /// The kind of event, with its data.
    pub kind: EventKind,
}

/// Returns the index of event `id` in a slice of consecutive events, clamped to `0..=events.len()`.
#[must_use]
pub fn event_index(events: &[Event], id: EventId) -> usize {
    let first = events.first().map_or(id, |first| first.id);
    id.saturating_sub(first).min(events.len() as u64) as usize
}

/// The kinds of event.
#[derive(Clone, Debug, PartialEq)]
pub enum EventKind {
    /// A message left the node, in one copy for each recipient.
    Sent {
        /// The message's ID.
        message: MessageId,
        /// The index of the message's kind.
        kind: u8,
        /// The message's view, sequence number and digest.
        label: Label,
        /// The message's recipients.
        to: Recipients,
    },
    /// A message arrived and was handed to the node.
    Delivered(Transit),
    /// A message was lost in transit or discarded on arrival.
    Dropped(Transit, DropReason),
    /// A timer was set.
    TimerSet {
        /// The timer's name.
        timer: &'static str,
        /// When the timer will expire.
        until: Time,
    },
    /// A timer was cancelled before it expired.
    TimerCancelled {
        /// The timer's name.
        timer: &'static str,
    },
    /// A timer expired.
    TimerFired {
        /// The timer's name.
        timer: &'static str,
    },
    /// The node's machine began a piece of work.
    WorkBegun {
        /// The name of the piece of work.
        piece: &'static str,
        /// When the work would complete at the machine's current speed.
        until: Time,
    },
    /// The node's machine completed a piece of work.
    WorkDone {
        /// The name of the piece of work.
        piece: &'static str,
    },
    /// A scripted event occurred at the node.
    Scripted,
    /// The node's machine failed in a random crash.
    RandomCrash,
    /// The node's machine was repaired and is up again.
    Repaired,
    /// The node applied a rule of the protocol.
    RuleApplied(&'static Rule, Label),
    /// The node reported a change of state to the property checkers.
    Claimed(Claim),
    /// The script action at this index took effect.
    ActionStarted(u32),
    /// The script action at this index expired or was healed.
    ActionEnded(u32),
    /// The workload submitted a request to a client.
    Requested {
        /// The request's number.
        number: u32,
    },
    /// A property was violated.
    Violated {
        /// Index of the property.
        property: u8,
        /// Index of the witness among that property's violations.
        witness: u32,
    },
}

/// A message in transit to one recipient.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transit {
    /// The message's ID.
    pub message: MessageId,
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The index of the message's kind.
    pub kind: u8,
    /// The message's view, sequence number and digest.
    pub label: Label,
    /// When the message was sent.
    pub sent: Time,
    /// Whether a Byzantine sender made the message differ from what the protocol prescribes.
    pub forged: bool,
}

/// The recipients of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Recipients {
    /// A single node.
    One(NodeId),
    /// All nodes of a role but the sender.
    Role {
        /// Index of the role.
        role: u8,
        /// The number of recipients.
        copies: u16,
    },
    /// The listed nodes.
    These(Rc<[NodeId]>),
}

impl Recipients {
    /// Returns the number of recipients.
    #[must_use]
    pub fn copies(&self) -> u64 {
        match self {
            Self::One(_) => 1,
            Self::Role { copies, .. } => u64::from(*copies),
            Self::These(nodes) => nodes.len() as u64,
        }
    }

    /// Returns the plural noun for the recipients: that of their role for a multicast to a role,
    /// and `nodes` otherwise.
    #[must_use]
    pub fn plural(&self, membership: &Membership) -> &'static str {
        match self {
            Self::Role { role, .. } => {
                let role = membership.roles().get(usize::from(*role));
                role.map_or("nodes", Role::nouns)
            }
            Self::One(_) | Self::These(_) => "nodes",
        }
    }
}
