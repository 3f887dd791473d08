//! The type-erased interface between the engine and the nodes of any protocol.
//!
//! The engine is compiled once. Whatever depends on a protocol's own types (states, message bodies,
//! timer names) is behind [`Nodes`] and is referred to by number.

pub(super) mod effect_sink;
pub(super) mod effects;
pub(super) mod machines;
mod rivals;
pub(super) mod state;
pub(super) mod timers;
pub(super) mod typed;

use super::item::Multicast;
use super::{Run, Simulation};
use crate::base::time::{Span, Time};
use crate::drawing::stage::Visuals;
use crate::model::parameter::Args;
use crate::model::protocol::{
    Command, DiskState, Label, NodeDetails, NodeId, NodeSummary, Op, ScriptedEvent, StateFields,
};
use crate::model::sizes::Sizes;
use crate::trace::EventId;
use serde_json::Value;
use std::rc::Rc;

/// A node and one of its twins. An equivocating node runs one twin, a copy of its state machine,
/// for each group that it deceives. Twin 0 is the node itself.
pub(super) type TwinId = (NodeId, u8);

/// A handle to a message body: its number, and the fields that the engine reads.
///
/// A number is valid until [`Bodies::discard`], and may be reused after that.
#[derive(Clone, Copy, Debug)]
pub(super) struct Body {
    pub(super) number: u32,
    pub(super) kind: u8,
    pub(super) label: Label,
    /// Whether it differs from what the protocol would send.
    pub(super) forged: bool,
}

/// The input of a node's step.
#[derive(Clone, Debug)]
pub(super) enum StepInput {
    /// The node starts or restarts.
    Start,
    /// A message arrived: its sender and body number.
    Message(NodeId, u32),
    /// The timer with this number expired.
    Timer(u32),
    /// A Byzantine node's disruptive timer fires, although it was not set.
    EarlyTimer,
    /// A client is to issue this request.
    Request(Op),
    /// The work item with this ID has completed.
    Done(u32),
    /// The script places an event at the node.
    Event(Rc<ScriptedEvent>),
    /// One of the system's own script actions, by its name.
    Action(&'static str, Rc<Args>),
    /// An operator command.
    Command(Rc<Command>),
}

/// The bodies of messages in flight.
pub(super) trait Bodies {
    /// Frees a body.
    fn discard(&mut self, body: u32);

    /// A corrupted version of a body; `None` if the result could not pass for a message.
    fn garbled(&mut self, body: u32, bits: u64) -> Option<Body>;

    /// A body's size in bytes.
    fn size(&self, body: u32, sizes: &Sizes) -> u64;

    /// A body as the protocol's message.
    fn message(&self, body: u32) -> &dyn std::any::Any;

    /// The operations behind the digest in a body's label, if the body carries them.
    fn value(&self, body: u32) -> Option<&Rc<[Op]>>;
}

/// The nodes of one run, and the bodies of their messages in flight.
pub(super) trait Nodes: std::any::Any {
    /// A boxed clone.
    fn boxed(&self) -> Box<dyn Nodes>;

    /// Delivers `body` to `to`, then the messages that [`Run::next_arrival`] yields by `limit`, up to
    /// `max` in all; returns how many. No node may have a receive buffer.
    fn deliver(&mut self, run: &mut Run, body: u32, to: NodeId, limit: Time, max: u64) -> u64;

    /// Delivers a queued multicast to its recipients in order. No node may have a receive buffer.
    fn deliver_multicast(&mut self, run: &mut Run, multicast: Multicast);

    /// Runs one step of the node instance `who`, caused by event `cause`; `run` applies its
    /// effects.
    fn step(&mut self, run: &mut Run, who: TwinId, input: StepInput, cause: EventId);

    /// Restarts a node and its twins from disk, with no timer running.
    fn reboot(&mut self, node: NodeId, kept: DiskState);

    /// Gives a node the behaviour in the arguments of a `corrupt` action, and replaces its twins so
    /// that it has `twins` identical copies, itself included.
    fn corrupt(&mut self, node: NodeId, args: &Args, twins: u8);

    /// The IDs of a node's running timers, ordered by name; of twin 0 if the node equivocates.
    fn running_timers(&self, node: NodeId) -> Vec<u32>;

    /// Restarts timer `number` with a span of zero if it is a deadline, and a message is still to
    /// reach the node in this instant. Returns whether it did.
    fn extend_deadline(&mut self, run: &mut Run, who: TwinId, number: u32, cause: EventId) -> bool;

    /// Registers timer `number` for another twin as a copy of timer `like`.
    fn timer_copied(&mut self, who: TwinId, like: u32, number: u32);

    /// All timers of a node were stopped.
    fn timers_stopped(&mut self, node: NodeId);

    /// A second handle to the same content.
    fn copy(&mut self, body: &Body) -> Body;

    /// The store of message bodies.
    fn bodies(&mut self) -> &mut dyn Bodies;

    /// The forged messages that a Byzantine node sends in place of `body`. `lie` is the forgery's
    /// name, `bits` are random, and `colluders` are the Byzantine nodes whose state it may use.
    fn forgeries(
        &mut self,
        who: TwinId,
        lie: &str,
        bits: u64,
        body: u32,
        to: NodeId,
        colluders: &[NodeId],
    ) -> Vec<Body>;

    /// What a Byzantine node could send in place of a body, by the name of the choice.
    fn alternative(
        &mut self,
        who: TwinId,
        choice: &str,
        body: u32,
        colluders: &[NodeId],
    ) -> Option<Body>;

    /// Lets all Byzantine nodes know a message that one of them sends, if it is a proposal.
    fn share_proposal(&mut self, body: u32);

    /// Whether a Byzantine node can replace this message with the alternative named `choice`.
    fn offers(&self, node: NodeId, choice: &str, body: u32, colluders: &[NodeId]) -> bool;

    /// The name of the timer that a Byzantine node fires early to disrupt others, if any.
    fn early_timer(&self) -> Option<&'static str>;

    /// The client whose request a body carries, if any.
    fn client_of(&self, body: u32) -> Option<NodeId>;

    /// A body's contents as JSON, for display.
    fn contents(&self, body: u32) -> Option<Value>;

    /// For protocols with reconfiguration: each active configuration's members and quorum size.
    fn configurations(&self) -> Vec<(Rc<[NodeId]>, usize)>;

    /// The largest error so far of a node's synchronized clock, the present one included.
    fn worst_clock_error(&self, run: &Run, node: NodeId) -> Option<Span>;

    /// Records the error of every synchronized clock; call before and after anything may change
    /// one.
    fn watch_clocks(&mut self, run: &Run);

    /// A summary of a node's state.
    fn summary(&self, node: NodeId) -> NodeSummary;

    /// A node's full observable state.
    fn details(&self, node: NodeId) -> NodeDetails;

    /// Only the `StateFields` part of a node's observable state.
    fn facts(&self, node: NodeId) -> StateFields;

    /// The visualization of these nodes, which must belong to `world`.
    fn visuals<'a>(&'a self, world: &'a Simulation) -> Box<dyn Visuals + 'a>;

    /// The approximate size of a clone in bytes.
    fn bytes(&self) -> usize;
}
