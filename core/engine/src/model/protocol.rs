//! The interface between a protocol and the simulator.
//!
//! A [`Protocol`] is a state machine without I/O. In each step, it receives an [`Input`], updates
//! its own state, and emits [`Effect`]s, such as messages to send and timers to set. The step gets
//! its clock reading and its randomness from a [`Moment`]. Because a node has no other contact with
//! the outside, it can be replayed, cloned and run in two copies at once.
//!
//! Signatures are modelled by types rather than by cryptography. Only the simulation can create an
//! [`AuthenticatedSender`] for another node. A [`Signed`] body needs the signer's own
//! [`NodeContext`], and a set of [`Voters`] accepts only authenticated senders. Protocol code can
//! therefore omit a certificate, but never forge one.
//!
//! Most items of [`Protocol`] have defaults. Many of them concern only drawing, Byzantine behaviour
//! or users' programs, so start with [`Protocol::new`] and [`Protocol::step`].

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
    /// Returns the message's kind, as an index into [`Spec::kinds`].
    fn kind(&self) -> usize;
    /// Returns the name of the message's kind in a programmable system. [`Effects::send`] then uses
    /// this name in place of [`Self::kind`].
    fn kind_name(&self) -> Option<&str> {
        None
    }
    /// Returns the name of the service to which the message goes, in a programmable system.
    /// [`Effects::send`] then ignores the node that it is given.
    fn service(&self) -> Option<&str> {
        None
    }
    /// Returns the view, sequence number and digest that the message is about. The default is an
    /// empty label.
    fn label(&self) -> Label {
        Label::default()
    }
    /// Returns the message's full contents as JSON, for inspection. The default is the `Debug`
    /// text.
    fn contents(&self) -> serde_json::Value {
        format!("{self:?}").into()
    }
    /// Returns this message after undetected corruption, as on a link without checksums. `bits` are
    /// random.
    ///
    /// The default is `None`, which means that no corrupted form would parse as a message.
    fn garbled(&self, _bits: u64) -> Option<Self> {
        None
    }
    /// Returns the client whose request the message carries or forwards, if any.
    fn client(&self) -> Option<NodeId> {
        None
    }
    /// Returns the message's size in bytes. The size matters only in a system whose workload has
    /// `request_bytes`.
    fn size(&self, _sizes: &Sizes) -> u64 {
        HEADER
    }
    /// Returns the operations that the label's digest stands for, if the message carries them.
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
    /// A single node. A message to the sender itself is discarded.
    One(NodeId),
    /// All nodes of the role at this index, except the sender.
    Role(u8),
    /// The listed nodes, except the sender.
    These(Rc<[NodeId]>),
}

/// The machine resource that a piece of work occupies; each has a FIFO queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// A CPU core.
    Core,
    /// The machine's disk.
    Disk,
}

impl<P: Protocol> Clone for Input<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<P: Protocol> Copy for Input<'_, P> {}

/// A fast path for the delivery of a message, which returns whether it has handled the message.
///
/// The function may handle a message only if [`Protocol::step`] would emit no effect, and must then
/// make the same change of state. Otherwise it must leave the node unchanged, and the normal step
/// follows.
pub type Absorb<P> = fn(&mut P, AuthenticatedSender, &<P as Protocol>::Msg) -> bool;

/// The state machine that every node of a system runs, whether the node is a server or a client.
///
/// Snapshots hold clones of all nodes. A node whose state is behind an `Rc` adds no cost to a
/// snapshot until its next step.
pub trait Protocol: Clone + Debug + 'static {
    /// The messages that the nodes exchange.
    type Msg: Message;
    /// The identifiers of a node's timers.
    type Timer: Copy + Ord + Debug + 'static;
    /// The protocol's settings, which are parsed once at the start of a run.
    type Settings: Clone + Debug + 'static;
    /// The static description of the system, for parsers, menus, charts and tests.
    const SPEC: &'static Spec;

    /// An optional fast path for high-volume messages that rarely have effects, such as votes.
    const FAST_PATH: Option<Absorb<Self>> = None;

    /// How the UI draws the system: node cards, their layout, message labels and headline numbers.
    const STAGING: Staging<Self> = Staging::DEFAULT;

    /// Returns the outcome of a run that has come to rest, as a sentence without its full stop. If
    /// this returns `None`, the explanation of the outcome counts the requests instead.
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = |_| None;

    /// Returns the main value of a node's card, which is shown at every size of the card. `None`
    /// selects the card's first row. The page calls this for every node in every frame.
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> = |_, _| None;

    /// The votes that each node counts. A system that has these gets round nodes, with a ring for
    /// each round of votes, and a node's card opens only when the node is selected.
    const RINGS: Option<RingSource<Self>> = None;

    /// Returns the fraction that is left of a node's most urgent timeout, if that timeout is not
    /// one of the [`timeouts`](Spec::timeouts). Examples are a deadline in a queue and the silence
    /// of a peer. The page calls this for every running node in every frame.
    const TIMEOUT: fn(&Observer<'_, Self>, NodeId) -> Option<f32> = |_, _| None;

    /// Converts a scenario's settings, which have their defaults filled in.
    fn settings(args: &Args, membership: &Membership) -> Self::Settings;

    /// Adds the workload's parameters to the settings, if nodes need them.
    fn read_workload(_settings: &mut Self::Settings, _workload: &Args) {}

    /// Adds to the settings any values that are chosen at random once for all nodes, such as
    /// identifiers.
    fn read_seed(_settings: &mut Self::Settings, _seed: u64) {}

    /// Returns whether a timer is a deadline for messages, so that a message which arrives at that
    /// exact instant is still in time.
    ///
    /// If such a message is still to be delivered when the time is up, the timer is restarted with
    /// a span of zero.
    fn is_deadline(&self, _timer: Self::Timer) -> bool {
        false
    }

    /// Creates the initial state of the node that `context` identifies.
    fn new(context: NodeContext<Self::Settings>) -> Self;

    /// Handles one input, and emits the resulting effects to `out`. This is the transition function
    /// of the state machine.
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>);

    /// Handles the script action `event`. The default takes one step with an [`Input::Event`] for
    /// each recipient, or a single step for a local event.
    fn step_scripted(&mut self, event: &ScriptedEvent, moment: &Moment, out: &mut Out<Self>) {
        // A local event has no recipients, and takes a single step with `None`.
        let local = event.recipients.is_empty().then_some(None);
        for to in event.recipients.iter().copied().map(Some).chain(local) {
            self.step(Input::Event { to }, moment, out);
        }
    }

    /// Handles one of the system's own [actions](Spec::actions), given by its name.
    fn perform(&mut self, _action: &str, _args: &Args, _moment: &Moment, _out: &mut Out<Self>) {}

    /// Called after each step of a programmable system, with the true time for the node's log.
    /// Returns whether the node stops, as in a crash.
    fn end_step(&mut self, _now: Time) -> bool {
        false
    }

    /// Calls [`Self::end_step`] on one of the `nodes`. A system overrides this to limit the total
    /// work of all its nodes.
    fn end_step_among(nodes: &mut [Self], node: NodeId, now: Time) -> bool {
        nodes[node.index()].end_step(now)
    }

    /// Called on the copy of a programmable system's node that becomes the twin with this index.
    /// See [`Self::step_as_twin`].
    fn become_twin(&mut self, _index: u8) {}

    /// Called before [`Self::end_step`] on a Byzantine node, with the `twin` that took the step, if
    /// any. Returns facts for the checkers.
    fn end_byzantine_step(&mut self, _twin: Option<&mut Self>, _now: Time) -> Vec<Box<dyn Any>> {
        Vec::new()
    }

    /// Returns the node's state after a restart, recovered from what its disk retained.
    #[must_use]
    fn rebooted(&self, kept: DiskState) -> Self;

    /// Returns the summary that the UI shows for all nodes at once. The default describes an idle
    /// node.
    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: "idle",
            ..NodeSummary::default()
        }
    }

    /// Returns the node's full observable state. The default holds only the summary.
    fn details(&self) -> NodeDetails {
        NodeDetails {
            summary: self.sketch(),
            ..NodeDetails::default()
        }
    }

    /// Returns only `NodeDetails::facts`. Override this to avoid building the logs of thousands of
    /// nodes.
    fn facts(&self) -> StateFields {
        self.details().facts
    }

    /// Returns the approximate heap size of the node's state, in bytes. A snapshot retains this
    /// much once the node has changed.
    fn bytes(&self) -> usize {
        4096
    }

    /// Returns what the node adds to its machine's clock, in microseconds, if the node synchronises
    /// that clock. The simulation then tracks its
    /// [`World::worst_clock_error`](crate::world::World::worst_clock_error).
    fn clock_correction(&self) -> Option<i64> {
        None
    }

    /// Tells a node with a [`Self::clock_correction`] how many microseconds its clock is ahead of
    /// true time. This is called before and after each of the node's steps and each script action,
    /// and is meant only for charts.
    fn observe_clock(&mut self, _now: Time, _ahead: i64) {}

    /// Returns the display name of a timer or a piece of work. The default is `unnamed`.
    fn timer_name(_timer: Self::Timer) -> &'static str {
        "unnamed"
    }

    /// Called when a `corrupt` action gives this node a behaviour, even while it is down. For a
    /// [`Behaviour::strategy`](crate::fault::Behaviour::strategy), the node switches to the
    /// attacker's algorithm, which [`Self::rebooted`] must keep. Its timers keep running.
    fn adopt_strategy(&mut self, _behaviour: &str, _args: &Args) {}

    /// Returns whether the adopted strategy has done something that the protocol would not do. By
    /// default, a strategy deviates in its first step.
    ///
    /// Reports list a strategy that has never deviated under `no_effect`.
    fn strategy_has_deviated(&self) -> bool {
        true
    }

    /// Returns the messages that a Byzantine node sends to `to` in place of `msg`. The node cannot
    /// impersonate a correct node.
    ///
    /// An empty result withholds the message. `bits` are random, or a number that is configured for
    /// the lie. The default sends `msg` unchanged.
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

    /// Returns another message that a Byzantine node could sign in place of `msg`, given the name
    /// of a choice. `None` means that the choice does not apply to `msg`.
    fn alternative(
        &self,
        _choice: &str,
        _msg: &Self::Msg,
        _colluders: &[&Self],
    ) -> Option<Self::Msg> {
        None
    }

    /// Returns whether a message proposes a value on which the nodes then vote.
    fn is_proposal(_msg: &Self::Msg) -> bool {
        false
    }

    /// Returns a vote like `vote`, but for `proposal`, or `None` if `vote` is not a vote. This
    /// implements the choice [`RIVAL_VOTE`](crate::model::spec::Choice::RIVAL_VOTE).
    fn vote_for(_vote: &Self::Msg, _proposal: &Self::Msg) -> Option<Self::Msg> {
        None
    }

    /// Returns a message that a correct node does not send after this step, although recipients
    /// would count it.
    ///
    /// The message itself is never sent. A Byzantine node may send its [`Self::false_messages`] or
    /// its [`Self::alternative`].
    fn unsent(&self, _input: Input<'_, Self>) -> Option<(To, Self::Msg)> {
        None
    }

    /// Handles an input as the *twin* of an equivocating node. The twin is a second copy of the
    /// node, which sends valid but conflicting messages to another group of nodes.
    ///
    /// By default, the twin behaves like the first copy.
    fn step_as_twin(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        self.step(input, moment, out);
    }

    /// Returns the timer that a Byzantine node fires early to disrupt the others, if any.
    fn disruptive_timer() -> Option<Self::Timer> {
        None
    }

    /// Returns each configuration that currently needs a quorum for progress, with the size of that
    /// quorum. This is for systems with dynamic membership. An empty list means that the scenario's
    /// own quorum applies.
    #[must_use]
    fn configurations(_nodes: &[Self]) -> Vec<(Rc<[NodeId]>, usize)> {
        Vec::new()
    }
}
