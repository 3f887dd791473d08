//! The type-erased interface between the engine and the nodes of any protocol.
//!
//! The engine is compiled once for all protocols, so it cannot name a protocol's types. Everything
//! that depends on those types, such as node states, message bodies and timer names, lives behind
//! the [`Nodes`] trait. The engine refers to bodies and timers by number. `typed` implements the
//! trait for each protocol.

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

/// A handle to a message body, with its number and the fields that the engine reads.
///
/// A number is valid until [`Bodies::discard`], and may be reused after that.
#[derive(Clone, Copy, Debug)]
pub(super) struct Body {
    pub(super) number: u32,
    pub(super) kind: u8,
    pub(super) label: Label,
    /// Whether the message differs from what the protocol would send.
    pub(super) forged: bool,
}

/// The input of a node's step.
#[derive(Clone, Debug)]
pub(super) enum StepInput {
    /// The node starts or restarts.
    Start,
    /// A message has arrived from this sender, with this body number.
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
    /// The script performs one of the system's own actions, given by its name and arguments.
    Action(&'static str, Rc<Args>),
    /// An operator command.
    Command(Rc<Command>),
}

/// The bodies of messages in flight.
pub(super) trait Bodies {
    /// Frees a body.
    fn discard(&mut self, body: u32);

    /// Stores a corrupted version of a body and returns it, or returns `None` if the result could
    /// not pass for a message.
    fn garbled(&mut self, body: u32, bits: u64) -> Option<Body>;

    /// Returns a body's size in bytes.
    fn size(&self, body: u32, sizes: &Sizes) -> u64;

    /// Returns a body as the protocol's message.
    fn message(&self, body: u32) -> &dyn std::any::Any;

    /// Returns the operations behind the digest in a body's label, if the body carries them.
    fn value(&self, body: u32) -> Option<&Rc<[Op]>>;
}

/// The nodes of one run, and the bodies of their messages in flight.
pub(super) trait Nodes: std::any::Any {
    /// Returns a boxed clone.
    fn boxed(&self) -> Box<dyn Nodes>;

    /// Delivers `body` to `to`, and then the messages that [`Run::next_arrival`] yields by `limit`.
    /// Returns the number delivered, which is at most `max`. No node may have a receive buffer.
    fn deliver(&mut self, run: &mut Run, body: u32, to: NodeId, limit: Time, max: u64) -> u64;

    /// Delivers a queued multicast to its recipients in order. No node may have a receive buffer.
    fn deliver_multicast(&mut self, run: &mut Run, multicast: Multicast);

    /// Runs one step of `who`, which the event `cause` has triggered. `run` applies the effects of
    /// the step.
    fn step(&mut self, run: &mut Run, who: TwinId, input: StepInput, cause: EventId);

    /// Restarts a node and its twins from disk, with no timer running.
    fn reboot(&mut self, node: NodeId, kept: DiskState);

    /// Gives a node the behaviour in the arguments of a `corrupt` action, and replaces its twins so
    /// that it has `twins` identical copies, itself included.
    fn corrupt(&mut self, node: NodeId, args: &Args, twins: u8);

    /// Returns the IDs of a node's running timers, ordered by name. If the node equivocates, these
    /// are the timers of twin 0.
    fn running_timers(&self, node: NodeId) -> Vec<u32>;

    /// Restarts timer `number` with a span of zero if it is a deadline and a message is still to
    /// reach the node in this instant. Returns whether the timer was restarted.
    fn extend_deadline(&mut self, run: &mut Run, who: TwinId, number: u32, cause: EventId) -> bool;

    /// Registers timer `number` for another twin as a copy of timer `like`.
    fn timer_copied(&mut self, who: TwinId, like: u32, number: u32);

    /// Notes that all timers of a node have been stopped.
    fn timers_stopped(&mut self, node: NodeId);

    /// Returns a second handle to the same content, with its own number.
    fn copy(&mut self, body: &Body) -> Body;

    /// Returns the store of message bodies.
    fn bodies(&mut self) -> &mut dyn Bodies;

    /// Returns the forged messages that a Byzantine node sends in place of `body`. `lie` is the
    /// name of the forgery, `bits` are random, and `colluders` are the Byzantine nodes whose state
    /// the forger may use.
    fn forgeries(
        &mut self,
        who: TwinId,
        lie: &str,
        bits: u64,
        body: u32,
        to: NodeId,
        colluders: &[NodeId],
    ) -> Vec<Body>;

    /// Returns the message that a Byzantine node could send in place of a body, given the name of
    /// the choice.
    fn alternative(
        &mut self,
        who: TwinId,
        choice: &str,
        body: u32,
        colluders: &[NodeId],
    ) -> Option<Body>;

    /// Shares a Byzantine node's message with all Byzantine nodes, if the message is a proposal.
    fn share_proposal(&mut self, body: u32);

    /// Returns whether a Byzantine node can replace this message with the alternative named
    /// `choice`.
    fn offers(&self, node: NodeId, choice: &str, body: u32, colluders: &[NodeId]) -> bool;

    /// Returns the name of the timer that a Byzantine node fires early to disrupt others, if any.
    fn early_timer(&self) -> Option<&'static str>;

    /// Returns the client whose request a body carries, if any.
    fn client_of(&self, body: u32) -> Option<NodeId>;

    /// Returns a body's contents as JSON, for display.
    fn contents(&self, body: u32) -> Option<Value>;

    /// Returns the members and the quorum size of each active configuration, in a protocol with
    /// reconfiguration.
    fn configurations(&self) -> Vec<(Rc<[NodeId]>, usize)>;

    /// Returns the largest error that a node's synchronised clock has had, including its current
    /// error.
    fn worst_clock_error(&self, run: &Run, node: NodeId) -> Option<Span>;

    /// Records the error of every synchronised clock. Call this before and after anything that may
    /// change a clock.
    fn watch_clocks(&mut self, run: &Run);

    /// Returns a summary of a node's state.
    fn summary(&self, node: NodeId) -> NodeSummary;

    /// Returns a node's full observable state.
    fn details(&self, node: NodeId) -> NodeDetails;

    /// Returns only the `StateFields` part of a node's observable state.
    fn facts(&self, node: NodeId) -> StateFields;

    /// Returns the visualisation of these nodes, which must belong to `world`.
    fn visuals<'a>(&'a self, world: &'a Simulation) -> Box<dyn Visuals + 'a>;

    /// Returns the approximate size of a clone in bytes.
    fn bytes(&self) -> usize;
}
