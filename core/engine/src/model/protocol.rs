//! The sans-I/O interface between a protocol and the simulator.
//!
//! A protocol is a state machine: it receives an [`Input`], updates its own state, and emits
//! [`Effect`]s. It gets its clock reading and its randomness from a [`Moment`] and does no I/O, so
//! it can be replayed, cloned and run in two copies at once.
//!
//! Signatures are modelled by types. An [`AuthenticatedSender`] for another node comes only from
//! the simulation; a [`Signed`] body needs the signer's own [`NodeContext`]; a set of [`Voters`]
//! accepts only authenticated senders. So no protocol code can forge a certificate, only omit it.

use crate::base::time::Time;
use crate::drawing::stage::{MainValue, Observer, RingSource, Staging};
use crate::model::parameter::Args;
use crate::model::sizes::{HEADER, Sizes};
use crate::model::spec::Spec;
use crate::primitives::membership::Membership;
use std::any::Any;
use std::fmt::Debug;
use std::rc::Rc;

pub use crate::model::node_view::{
    LogSlot, NodeDetails, NodeSummary, StateFields, Votes, counted, op_names, value_name,
};
pub use crate::model::voters::Voters;
pub use crate::primitives::claim::{Claim, Command, Results};
pub use crate::primitives::label::{About, Label};
pub use crate::primitives::node::{DiskState, NodeId};
pub use crate::primitives::operation::Op;
pub use crate::primitives::rule::Rule;
pub use context::{AuthenticatedSender, NodeContext, Signed};
pub use effects::{Effect, Effects, Out};
pub use moment::Moment;
pub use names::Kind;
pub use scripted::ScriptedEvent;

mod context;
mod effects;
mod moment;
mod names;
mod scripted;

/// A message of a protocol.
pub trait Message: Clone + Debug + 'static {
    /// Its kind, an index into [`Spec::kinds`].
    fn kind(&self) -> usize;
    /// In a programmable system, the name of its kind, which [`Effects::send`] uses in place of
    /// [`Self::kind`].
    fn kind_name(&self) -> Option<&str> {
        None
    }
    /// In a programmable system, the name of the service that it goes to, whichever node
    /// [`Effects::send`] is given.
    fn service(&self) -> Option<&str> {
        None
    }
    /// Its view, sequence number and digest; by default none.
    fn label(&self) -> Label {
        Label::default()
    }
    /// Its full contents as JSON, for inspection; by default its `Debug` text.
    fn contents(&self) -> serde_json::Value {
        format!("{self:?}").into()
    }
    /// This message after undetected corruption, as on a link without checksums; `bits` are random.
    ///
    /// `None`, the default, if no corrupted form would parse as a message.
    fn garbled(&self, _bits: u64) -> Option<Self> {
        None
    }
    /// The client whose request it carries or forwards, if any.
    fn client(&self) -> Option<NodeId> {
        None
    }
    /// Its size in bytes, in a system whose workload has `request_bytes`.
    fn size(&self, _sizes: &Sizes) -> u64 {
        HEADER
    }
    /// The operations that its label's digest stands for, if it carries them.
    fn value(&self) -> Option<&Rc<[Op]>> {
        None
    }
}

/// An input to a node's state machine.
#[derive(Debug)]
pub enum Input<'a, P: Protocol> {
    /// The node starts or restarts.
    Start,
    /// A message arrived.
    Message {
        /// Who sent it.
        from: AuthenticatedSender,
        /// The message, shared with its other recipients.
        msg: &'a P::Msg,
    },
    /// A timer expired.
    Timer(P::Timer),
    /// The workload tells a client to issue this operation.
    Request(Op),
    /// Work submitted with [`Effects::work`] has completed.
    Done(P::Timer),
    /// A scripted event: a send to `to`, or a local event.
    Event {
        /// The recipient.
        to: Option<NodeId>,
    },
    /// An administrative command from the cluster's operator.
    Command(&'a Command),
}

/// The destination of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum To {
    /// One node; a message to the sender itself is discarded.
    One(NodeId),
    /// All nodes of the role at this index, except the sender.
    Role(u8),
    /// These nodes, except the sender.
    These(Rc<[NodeId]>),
}

/// The machine resource that a piece of work occupies; each has a FIFO queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// A CPU core.
    Core,
    /// Its disk.
    Disk,
}

impl<P: Protocol> Clone for Input<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<P: Protocol> Copy for Input<'_, P> {}

/// A fast path for message delivery; returns whether it handled the message.
///
/// It may do so only if [`Protocol::step`] would emit no effect, and must then make the same state
/// change. Otherwise it must leave the node unchanged, and the normal step follows.
pub type Absorb<P> = fn(&mut P, AuthenticatedSender, &<P as Protocol>::Msg) -> bool;

/// A protocol: one state machine for replicas and clients alike.
///
/// Snapshots hold clones of all nodes. A node whose state is behind an `Rc` adds no cost to a
/// snapshot until its next step.
pub trait Protocol: Clone + Debug + 'static {
    /// Its messages.
    type Msg: Message;
    /// Its timer identifiers.
    type Timer: Copy + Ord + Debug + 'static;
    /// Its settings, parsed once at the start of a run.
    type Settings: Clone + Debug + 'static;
    /// Its static description, for parsers, menus, charts and tests.
    const SPEC: &'static Spec;

    /// An optional fast path for high-volume messages that rarely have effects, such as votes.
    const FAST_PATH: Option<Absorb<Self>> = None;

    /// How the UI draws the system: node cards, their layout, message labels and headline numbers.
    const STAGING: Staging<Self> = Staging::DEFAULT;

    /// The outcome of a run that has come to rest, as a sentence without its full stop. With
    /// `None`, the reason counts the requests instead.
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = |_| None;

    /// The main value of a node's card, which it keeps at any size; with `None`, the first row.
    /// The page asks for that of every node in every frame.
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> = |_, _| None;

    /// The votes that each node counts. A system that has these gets round nodes, with a ring for
    /// each round of votes, and a node's card opens only when the node is selected.
    const RINGS: Option<RingSource<Self>> = None;

    /// The fraction that is left of a node's most urgent timeout, if it is not one of the
    /// [`timeouts`](Spec::timeouts): a deadline in a queue, or the silence of a peer. The page asks for
    /// that of every running node in every frame.
    const TIMEOUT: fn(&Observer<'_, Self>, NodeId) -> Option<f32> = |_, _| None;

    /// Converts a scenario's settings, which have their defaults filled in.
    fn settings(args: &Args, membership: &Membership) -> Self::Settings;

    /// Adds the workload's parameters to the settings, if nodes need them.
    fn read_workload(_settings: &mut Self::Settings, _workload: &Args) {}

    /// Adds to the settings what is drawn once for all nodes, such as random identifiers.
    fn read_seed(_settings: &mut Self::Settings, _seed: u64) {}

    /// Whether a timer is a deadline for messages: one that arrives exactly then is in time. If one
    /// is still to arrive when the time is up, the node restarts the timer with a span of zero.
    fn is_deadline(&self, _timer: Self::Timer) -> bool {
        false
    }

    /// The initial state of the node that `context` identifies.
    fn new(context: NodeContext<Self::Settings>) -> Self;

    /// The transition function: handles one input and emits effects to `out`.
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>);

    /// The step for an `event` action. The default takes one [`Input::Event`] for each recipient.
    fn step_scripted(&mut self, event: &ScriptedEvent, moment: &Moment, out: &mut Out<Self>) {
        let local = event.recipients.is_empty().then_some(None);
        for to in event.recipients.iter().copied().map(Some).chain(local) {
            self.step(Input::Event { to }, moment, out);
        }
    }

    /// The step for one of the system's own [actions](Spec::actions), by its name.
    fn perform(&mut self, _action: &str, _args: &Args, _moment: &Moment, _out: &mut Out<Self>) {}

    /// Called after each step of a programmable system, with the true time for the node's log.
    /// Returns whether the node stops, as in a crash.
    fn end_step(&mut self, _now: Time) -> bool {
        false
    }

    /// [`Self::end_step`] for one of all `nodes`, which a system replaces to limit their total work.
    fn end_step_among(nodes: &mut [Self], node: NodeId, now: Time) -> bool {
        nodes[node.index()].end_step(now)
    }

    /// Called on the copy of a programmable system's node that becomes the twin with this index.
    fn become_twin(&mut self, _index: u8) {}

    /// Precedes [`Self::end_step`] for a Byzantine node, whose step may have been that of a `twin`.
    /// Returns facts for the checkers.
    fn end_byzantine_step(&mut self, _twin: Option<&mut Self>, _now: Time) -> Vec<Box<dyn Any>> {
        Vec::new()
    }

    /// The node's state after a restart, recovered from what its disk retained.
    #[must_use]
    fn rebooted(&self, kept: DiskState) -> Self;

    /// The summary that the UI shows for all nodes at once; by default that of an idle node.
    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: "idle",
            ..NodeSummary::default()
        }
    }

    /// The node's full observable state; by default only its summary.
    fn details(&self) -> NodeDetails {
        NodeDetails {
            summary: self.sketch(),
            ..NodeDetails::default()
        }
    }

    /// Only `NodeDetails::facts`. Override it to avoid building the logs of thousands of nodes.
    fn facts(&self) -> StateFields {
        self.details().facts
    }

    /// The approximate heap size of its state in bytes: what a snapshot retains once the node has
    /// changed.
    fn bytes(&self) -> usize {
        4096
    }

    /// What the node adds to its machine's clock, in microseconds, if it synchronizes that clock.
    /// The simulation then tracks its
    /// [`World::worst_clock_error`](crate::world::World::worst_clock_error).
    fn clock_correction(&self) -> Option<i64> {
        None
    }

    /// Tells a node with a [`Self::clock_correction`] how many microseconds its clock is ahead of
    /// true time, before and after each of its steps and each script action. For charts only.
    fn observe_clock(&mut self, _now: Time, _ahead: i64) {}

    /// The display name of a timer or a piece of work; by default `unnamed`.
    fn timer_name(_timer: Self::Timer) -> &'static str {
        "unnamed"
    }

    /// Called when a `corrupt` action gives this node a behaviour, even while it is down. For a
    /// [`Behaviour::strategy`](crate::fault::Behaviour::strategy), the node switches to the
    /// attacker's algorithm, which [`Self::rebooted`] must keep. Its timers keep running.
    fn adopt_strategy(&mut self, _behaviour: &str, _args: &Args) {}

    /// Whether the adopted strategy has done something that the protocol would not. Reports list a
    /// strategy that never has under `no_effect`. By default, its first step counts.
    fn strategy_has_deviated(&self) -> bool {
        true
    }

    /// What a Byzantine node sends to `to` in place of `msg`; it cannot impersonate a correct node.
    ///
    /// An empty result withholds the message. `bits` are random, or a number configured for the
    /// lie. The default sends `msg` unchanged.
    fn false_messages(
        &self,
        _lie: &str,
        msg: &Self::Msg,
        _to: NodeId,
        _bits: u64,
        _colluders: &[&Self],
    ) -> Vec<Self::Msg> {
        vec![msg.clone()]
    }

    /// Another message that a Byzantine node could sign in place of `msg`, by choice name.
    fn alternative(
        &self,
        _choice: &str,
        _msg: &Self::Msg,
        _colluders: &[&Self],
    ) -> Option<Self::Msg> {
        None
    }

    /// Whether a message proposes a value on which the nodes then vote.
    fn is_proposal(_msg: &Self::Msg) -> bool {
        false
    }

    /// A vote like `vote`, but for `proposal`; `None` if `vote` is no vote. It is the choice
    /// [`RIVAL_VOTE`](crate::model::spec::Choice::RIVAL_VOTE).
    fn vote_for(_vote: &Self::Msg, _proposal: &Self::Msg) -> Option<Self::Msg> {
        None
    }

    /// A message that a correct node does not send after this step, although recipients would count
    /// it. Only a Byzantine node's [`Self::false_messages`] or [`Self::alternative`] for it is ever sent.
    fn unsent(&self, _input: Input<'_, Self>) -> Option<(To, Self::Msg)> {
        None
    }

    /// The step of an equivocating node's second copy (its twin), which sends valid but conflicting
    /// messages to another group of nodes.
    ///
    /// The default behaves like the first copy.
    fn step_as_twin(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        self.step(input, moment, out);
    }

    /// The timer that a Byzantine node fires early to disrupt the others, if any.
    fn disruptive_timer() -> Option<Self::Timer> {
        None
    }

    /// For dynamic membership: each configuration that currently needs a quorum for progress, with
    /// the size of that quorum. Empty if the scenario's own quorum applies.
    #[must_use]
    fn configurations(_nodes: &[Self]) -> Vec<(Rc<[NodeId]>, usize)> {
        Vec::new()
    }
}
