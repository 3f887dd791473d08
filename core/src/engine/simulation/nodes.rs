//! What the engine asks of the nodes, without knowing which protocol they run.
//!
//! The engine is compiled once. Whatever depends on a protocol's own types (states,
//! bodies of messages, names of timers) lies behind [`Nodes`] and is known by number.

pub(super) mod effects;
pub(super) mod machines;
pub(super) mod outlet;
pub(super) mod state;
pub(super) mod timers;
pub(super) mod typed;

use super::item::Fan;
use super::{Run, Simulation};
use crate::engine::base::time::{Span, Time};
use crate::engine::model::protocol::{
    Command, DiskState, Facts, Label, NodeDetails, NodeId, NodeSummary, Op, ScriptedEvent,
};
use crate::engine::model::stage::Visuals;
use crate::engine::trace::EventId;
use serde_json::Value;
use std::rc::Rc;

/// One twin of one node: who speaks, who hears. Twin 0 is the node itself.
pub(super) type Speaker = (NodeId, u8);

/// The body of a message: its number, and what the engine reads of it.
///
/// A number is good until [`Bodies::discard`], and may be given to another body then.
#[derive(Clone, Copy, Debug)]
pub(super) struct Body {
    pub(super) number: u32,
    pub(super) kind: u8,
    pub(super) label: Label,
    /// Whether it says something else than the protocol has it say.
    pub(super) lie: bool,
}

/// What a node is handed.
#[derive(Clone, Debug)]
pub(super) enum Handed {
    /// The node begins, or begins again after a restart.
    Start,
    /// A message from this node arrived, by the number of its body.
    Message(NodeId, u32),
    /// The timer of this number ran out.
    Timer(u32),
    /// The timer that disturbs the others runs out, though it was not set.
    EarlyTimer,
    /// A client is asked to have this executed.
    Request(Op),
    /// The piece of work of this number is done.
    Done(u32),
    /// The script places an event at the node.
    Event(Rc<ScriptedEvent>),
    /// Whoever runs the cluster tells it what to do with it.
    Command(Rc<Command>),
}

/// The bodies of messages under way.
pub(super) trait Bodies {
    /// Forgets a body.
    fn discard(&mut self, body: u32);

    /// What a line without a checksum makes of a body; `None` if nothing that could pass for one.
    fn garbled(&mut self, body: u32, bits: u64) -> Option<Body>;

    /// The operations behind the digest of a body's label, if it brings them.
    fn value(&self, body: u32) -> Option<&Rc<[Op]>>;
}

/// The nodes of one run, and the bodies of their messages under way.
pub(super) trait Nodes {
    /// The same nodes in the same states.
    fn copied(&self) -> Box<dyn Nodes>;

    /// A copy arrives, and after it those that [`Run::next_arrival`] gives by `limit`, up to so many in
    /// all: how many did. No node may have a receive buffer.
    fn deliver(&mut self, run: &mut Run, first: (u32, NodeId), limit: Time, most: u64) -> u64;

    /// Copies that share an entry arrive one after the other. No node may have a receive buffer.
    fn deliver_in_turn(&mut self, run: &mut Run, fan: Fan);

    /// One twin takes a step; what the step leaves behind is carried out by `run`, caused by event `cause`.
    fn step(&mut self, run: &mut Run, who: Speaker, handed: Handed, cause: EventId);

    /// A node comes back as its disk brings it back, its twins too, and no timer runs.
    fn reboot(&mut self, node: NodeId, kept: DiskState);

    /// Makes a node `faces` copies of itself, whatever twins there were.
    fn set_faces(&mut self, node: NodeId, faces: u8);

    /// The timers that run for the node itself, by name.
    fn running(&self, node: NodeId) -> Vec<u32>;

    /// Another twin has set the timer of number `like` as number `number`.
    fn timer_copied(&mut self, who: Speaker, like: u32, number: u32);

    /// All timers of a node were stopped.
    fn timers_stopped(&mut self, node: NodeId);

    /// Another body that says the same.
    fn copy(&mut self, body: &Body) -> Body;

    /// The bodies of their messages.
    fn bodies(&mut self) -> &mut dyn Bodies;

    /// What a traitor sends in place of a body, by the name of the lie and chance; its fellows help.
    fn lies(
        &mut self,
        who: Speaker,
        lie: (&str, u64),
        body: u32,
        to: NodeId,
        fellows: &[NodeId],
    ) -> Vec<Body>;

    /// What a traitor could send in place of a body, by the name of the choice.
    fn alternative(
        &mut self,
        who: Speaker,
        choice: &str,
        body: u32,
        fellows: &[NodeId],
    ) -> Option<Body>;

    /// Whether there is an alternative of this name.
    fn offers(&self, node: NodeId, choice: &str, body: u32, fellows: &[NodeId]) -> bool;

    /// The name of the timer whose running out makes a traitor disturb the others, if there is one.
    fn early_timer(&self) -> Option<&'static str>;

    /// Who asks for the operation that a body passes on, if it does.
    fn asker(&self, body: u32) -> Option<NodeId>;

    /// What a body says, for those who read it.
    fn contents(&self, body: u32) -> Option<Value>;

    /// The groups that must each have a quorum, and its size, where membership changes.
    fn configurations(&self) -> Vec<(Rc<[NodeId]>, usize)>;

    /// The largest error so far of a node's synchronized clock, the present one included.
    fn worst_clock_error(&self, run: &Run, node: NodeId) -> Option<Span>;

    /// Records the error of every synchronized clock, before and after anything may change one.
    fn watch_clocks(&mut self, run: &Run);

    /// The short form of a node's state.
    fn sketch(&self, node: NodeId) -> NodeSummary;

    /// All that can be seen of a node's state.
    fn portrait(&self, node: NodeId) -> NodeDetails;

    /// The facts of that alone.
    fn facts(&self, node: NodeId) -> Facts;

    /// What the stage shows of the nodes, which are those of `world`.
    fn visuals<'a>(&'a self, world: &'a Simulation) -> Box<dyn Visuals + 'a>;

    /// About how many bytes a copy of all this takes.
    fn bytes(&self) -> usize;
}
