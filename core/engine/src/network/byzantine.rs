//! Protocol-independent rules for how a Byzantine node deviates.
//!
//! A Byzantine node usually runs the protocol's ordinary code. Its [`ByzantinePlan`] tells the
//! simulation what to do with the messages that this code sends, such as withholding, delaying or
//! falsifying them.

use crate::base::time::Span;
use crate::primitives::node::NodeId;

/// How a Byzantine node deviates, independent of the protocol.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ByzantinePlan {
    /// The rules for the node's outgoing packets. The first rule that matches applies.
    pub rules: Vec<ByzantineRule>,
    /// The groups between which the node equivocates, if it does.
    ///
    /// An empty list stands for two halves of the correct replicas, because only the simulation
    /// knows which replicas are correct.
    pub groups: Option<Vec<Vec<NodeId>>>,
    /// The period at which the node's disruptive timer is fired early.
    pub disruption_period: Option<Span>,
    /// Whether the node sends each unicast message to all servers.
    pub broadcasts: bool,
    /// The client whose requests the node ignores.
    pub ignores: Option<NodeId>,
}

/// What a Byzantine node does with some of its packets.
#[derive(Clone, Debug, PartialEq)]
pub struct ByzantineRule {
    /// The recipients that are affected. An empty list means all recipients.
    pub to: Vec<NodeId>,
    /// Bit mask of the message kinds affected.
    pub kinds: u64,
    /// The sequence number affected; `None` for all.
    pub sequence: Option<u64>,
    /// The probability that the rule applies to a matching packet, in thousandths.
    pub per_mille: u32,
    /// The action applied to matching messages.
    pub act: ByzantineAct,
}

/// What a Byzantine node can do with a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ByzantineAct {
    /// Sends nothing.
    Withhold,
    /// Delays the message.
    Delay(Span),
    /// Sends the message, and replays it after this delay.
    Replay(Span),
    /// Sends a false message instead, made by `Protocol::false_messages` with this name.
    Lie(&'static str),
    /// Like `Lie`, but passes this number to `Protocol::false_messages` instead of random bits.
    LieWith(&'static str, u64),
    /// Holds the message until the user decides what to send.
    Await,
}
