//! The sans-I/O contract between a protocol and whatever runs it.
//!
//! A protocol is a state machine: it is handed an [`Input`], changes its own
//! state, and leaves [`Effect`]s behind. The reading of its clock and its chance
//! are handed to it as a [`Moment`], and it does no I/O, so it can be replayed, cloned and run in two copies at once.
//!
//! Signatures are modelled by types. A [`AuthenticatedSender`] (who sent this message) is
//! made by the simulation alone; a [`Signed`] body is made with the signer's own
//! [`NodeContext`]; a set of [`Voters`] grows only by stamps. So a certificate cannot be
//! forged, only left out, whoever writes the protocol.

use crate::engine::base::rng::{Rng, below};
use crate::engine::base::time::Span;
use crate::engine::model::knob::Args;
use crate::engine::model::membership::Membership;
use crate::engine::model::spec::Spec;
use crate::engine::model::stage::Staging;
use serde::Serialize;
use std::fmt::{self, Debug};
use std::rc::Rc;

pub use crate::engine::model::node_view::{
    Cell, Facts, NodeDetails, NodeSummary, Votes, counted, op_names, value_name,
};
pub use crate::engine::model::voters::Voters;
pub use claim::{Claim, Command, Results};
pub use context::{AuthenticatedSender, NodeContext, Signed};
pub use effects::{Effect, Effects, Out};
pub use scripted::ScriptedEvent;

mod claim;
mod context;
mod effects;
mod scripted;

/// A node of the run: replicas are 0..n, clients come after them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct NodeId(pub u16);

impl NodeId {
    /// This node's place in lists of nodes.
    #[must_use]
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

/// One operation of one client: its name is `c<client>#<number>`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Op {
    /// The client that asks.
    pub client: NodeId,
    /// Its timestamp: rises with each request of that client, from 1.
    pub number: u32,
    /// Whether it only reads.
    pub read: bool,
    /// What is to be done: index into [`Spec::verbs`].
    #[serde(skip)]
    pub verb: u8,
    /// What it is about, where operations have keys.
    #[serde(skip)]
    pub key: u32,
    /// How long it keeps a machine of usual speed busy, where operations are work.
    #[serde(skip)]
    pub work: Span,
    /// Chance that comes with it: who must choose for it mixes this with what it chooses for.
    #[serde(skip)]
    pub ticket: u64,
    /// Which of the operations that its client gave this number; 0 where that is honest.
    #[serde(skip)]
    pub variant: u8,
    /// Those of the first sixteen nodes who cannot verify that its client asked for it, as bits; none
    /// where that is honest.
    #[serde(skip)]
    pub unverified_by: u16,
}

impl Op {
    /// Of so many nodes, the first ones, it can be said that they cannot verify an operation.
    pub const MARKED: u16 = 16;

    /// A plain operation, for tests and for what needs no more.
    #[must_use]
    pub const fn plain(client: NodeId, number: u32, read: bool) -> Self {
        Self {
            client,
            number,
            read,
            verb: read as u8,
            key: 0,
            work: Span::ZERO,
            ticket: 0,
            variant: 0,
            unverified_by: 0,
        }
    }

    /// Whether `node` can verify that its client asked for it.
    #[must_use]
    pub const fn verified_by(&self, node: NodeId) -> bool {
        node.0 >= Self::MARKED || self.unverified_by >> node.0 & 1 == 0
    }
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}#{}", self.client, self.number)?;
        match self.variant {
            0 => Ok(()),
            other => write!(f, "{}", char::from(b'a' + other.min(25))),
        }
    }
}

/// What one message is about, in numbers that every protocol has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Label {
    /// View, round or term.
    pub view: u32,
    /// Sequence number or slot; for a client's request, its number.
    pub sequence: u64,
    /// Digest of the value it speaks for; 0 is the null request or none.
    pub digest: u64,
}

/// What the numbers of a [`Label`] mean beside a kind of message or a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum About {
    /// A client's request: the sequence number is its number among that client's.
    Request,
    /// A sequence number in a view.
    Number,
    /// All that was executed up to a sequence number, whatever the view.
    State,
    /// A view, and no sequence number.
    View,
}

/// A kind of message, as screens and reports name it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Kind {
    /// Its name in reports, such as `pre-prepare`.
    pub name: &'static str,
    /// Its name in sentences, such as `PRE-PREPARE`.
    pub title: &'static str,
    /// One of them in a sentence: `a PRE-PREPARE`.
    pub one: &'static str,
    /// The letter that stands for it on screen.
    pub letter: char,
    /// What it does, in a sentence that starts with a verb.
    pub story: &'static str,
    /// What it is about.
    pub about: About,
    /// What it means that it is sent, told to a newcomer; empty if that is not worth telling.
    ///
    /// A template of [`say`](crate::engine::text::template::say): `{who}` are the senders and `{to}` the recipients, but
    /// for those who send to all others; `{slot}` and `{round}` are the numbers and `{value}` is
    /// what stands there, if that is known.
    pub news: &'static str,
}

impl Kind {
    /// A kind whose sending is not told to newcomers.
    #[must_use]
    pub const fn new(name: &'static str, letter: char, about: About, story: &'static str) -> Self {
        Self {
            name,
            title: name,
            one: name,
            letter,
            story,
            about,
            news: "",
        }
    }

    /// The same with a display name, where its name in reports is not the standard term.
    #[must_use]
    pub const fn titled(self, title: &'static str) -> Self {
        Self { title, ..self }
    }
}

/// A message of a protocol.
pub trait Message: Clone + Debug + 'static {
    /// Its kind, an index into [`Protocol::KINDS`].
    fn kind(&self) -> usize;
    /// What it is about.
    fn label(&self) -> Label;
    /// All that it says, for those who read it.
    fn contents(&self) -> serde_json::Value;
    /// This message as a line without a checksum would deliver it: changed by `bits`.
    ///
    /// `None` if no change of it could pass for a message at all, as by default.
    fn garbled(&self, _bits: u64) -> Option<Self> {
        None
    }
    /// Who asks for the operation that it asks for or passes on, if it does either.
    fn asker(&self) -> Option<NodeId> {
        None
    }
    /// The operations behind the digest of its label, if it brings them.
    fn value(&self) -> Option<&Rc<[Op]>> {
        None
    }
}

/// A rule of a protocol, in the words of its source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Rule {
    /// A short name that never changes, such as `prepared`.
    pub name: &'static str,
    /// What a node did by it: a template of [`say`](crate::engine::text::template::say), whose `{who}` is the node;
    /// `{slot}`, `{round}` and `{op}` are what it is about. Where votes decide, `{quorum}` is how
    /// many, `{prepares}` one fewer, and `{weak}` how many have an honest one among them.
    pub says: &'static str,
    /// Paper and section.
    pub source: &'static str,
    /// What it is about.
    pub about: About,
    /// Whether a newcomer is told; then `{who}` may be several.
    pub news: bool,
}

/// What a node may be handed.
#[derive(Debug)]
pub enum Input<'a, P: Protocol> {
    /// The node begins, or begins again after a restart.
    Start,
    /// A message arrived.
    Message {
        /// Who sent it.
        from: AuthenticatedSender,
        /// What it says; shared with its other recipients.
        msg: &'a P::Msg,
    },
    /// A timer that was set and not cancelled ran out.
    Timer(P::Timer),
    /// A client is asked to have this executed.
    Request(Op),
    /// A piece of work that was left with [`Effects::work`] is done.
    Done(P::Timer),
    /// Something happens at the node by order: it sends to `to`, or to nobody.
    Event {
        /// The recipient.
        to: Option<NodeId>,
    },
    /// Whoever runs the cluster tells it what to do with it.
    Command(&'a Command),
}

/// What a node is handed with each input beside it: the reading of its own clock, and chance.
///
/// No node sees true time. Chance is drawn in the name of the node and of the
/// count of its steps, so a fault elsewhere changes none of it.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    local: i64,
    steady: i64,
    rng: Rng,
    node: NodeId,
    step: u64,
}

impl Moment {
    /// The moment of a node's step of this number.
    pub(crate) const fn new(
        (local, steady): (i64, i64),
        rng: Rng,
        node: NodeId,
        step: u64,
    ) -> Self {
        Self {
            local,
            steady,
            rng,
            node,
            step,
        }
    }

    /// The reading of the node's own clock, in microseconds; negative before its zero.
    #[must_use]
    pub const fn local(&self) -> i64 {
        self.local
    }

    /// The reading of a clock that nobody sets, in microseconds: for how long something took.
    #[must_use]
    pub const fn steady(&self) -> i64 {
        self.steady
    }

    /// The `k`-th 64 random bits of this step.
    #[must_use]
    pub const fn bits(&self, k: u32) -> u64 {
        self.rng.draw(self.node.0 as u32, k, self.step)
    }

    /// A span from `least` to `most`, evenly, drawn as the `k`-th of this step.
    #[must_use]
    pub const fn between(&self, least: Span, most: Span, k: u32) -> Span {
        let width = most.0.saturating_sub(least.0).saturating_add(1);
        Span(least.0 + below(self.bits(k), width))
    }
}

/// To whom a message goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum To {
    /// One node; to the sender itself it is lost.
    One(NodeId),
    /// All nodes of the role of this index but the sender.
    Role(u8),
    /// These nodes but the sender.
    These(Rc<[NodeId]>),
}

/// What of a machine a piece of work takes; each serves its pieces in the order in which they came.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// One of its cores.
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

/// What a restarted node finds on its disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskState {
    /// All that it had written.
    Everything,
    /// All but its last so many writes.
    AllBut(u32),
    /// The last image of this name that it had kept, such as a checkpoint.
    Image(&'static str),
    /// An empty disk.
    Nothing,
}

/// Offers a node a message: whether it took it in. It may only where [`Protocol::step`] would leave no
/// effect, and must then change as by that; otherwise it stays as it was, and takes the step.
pub type Absorb<P> = fn(&mut P, AuthenticatedSender, &<P as Protocol>::Msg) -> bool;

/// A protocol: one state machine for replicas and clients alike.
///
/// Kept instants hold clones of all nodes. One whose state stands behind an `Rc` costs nothing there
/// until it takes its next step.
pub trait Protocol: Clone + Debug + 'static {
    /// Its messages.
    type Msg: Message;
    /// Its timers, by name.
    type Timer: Copy + Ord + Debug + 'static;
    /// Its settings, typed once when a run begins.
    type Settings: Clone + Debug + 'static;
    /// All that readers, menus, pictures and tests need of it.
    const SPEC: &'static Spec;

    /// A short cut for what comes in masses and mostly decides nothing, as votes do. No system needs one.
    const ABSORB: Option<Absorb<Self>> = None;

    /// How it appears on the stage: cards, their arrangement, labels of messages and figures.
    const STAGING: Staging<Self> = Staging::DEFAULT;

    /// The settings of a scenario, whose defaults are filled in.
    fn settings(args: &Args, cast: &Membership) -> Self::Settings;

    /// The node at `seat`, before it has seen anything.
    fn new(context: NodeContext<Self::Settings>) -> Self;

    /// The one transition.
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>);

    /// The step for an `event` action. The default takes one [`Input::Event`] for each recipient.
    fn step_scripted(&mut self, event: &ScriptedEvent, moment: &Moment, out: &mut Out<Self>) {
        let local = event.recipients.is_empty().then_some(None);
        for to in event.recipients.iter().copied().map(Some).chain(local) {
            self.step(Input::Event { to }, moment, out);
        }
    }

    /// The node as its disk brings it back.
    #[must_use]
    fn rebooted(&self, kept: DiskState) -> Self;

    /// What a screen shows of every node at once.
    fn sketch(&self) -> NodeSummary;

    /// All that an observer may see of one node; by default no more than its sketch.
    fn portrait(&self) -> NodeDetails {
        NodeDetails {
            sketch: self.sketch(),
            ..NodeDetails::default()
        }
    }

    /// The facts of its portrait alone: who asks this of a thousand nodes waits for no log.
    fn facts(&self) -> Facts {
        self.portrait().facts
    }

    /// About how many bytes its state takes beyond its own size: what a kept instant holds of it once
    /// it has gone on.
    fn bytes(&self) -> usize {
        4096
    }

    /// What the node adds to its machine's clock, in microseconds, if it synchronizes that clock.
    /// The simulation then keeps its [`World::worst_clock_error`](crate::engine::world::World::worst_clock_error).
    fn clock_correction(&self) -> Option<i64> {
        None
    }

    /// How a timer, or a piece of work, is called on screen.
    fn timer_name(timer: Self::Timer) -> &'static str;

    /// What a traitor sends to `to` in place of `msg`: nobody's voice but its own.
    ///
    /// An empty answer withholds the message. `bits` are chance, or a number that was set about the
    /// lie. The default lets it pass.
    fn lie(
        &self,
        _lie: &str,
        msg: &Self::Msg,
        _to: NodeId,
        _bits: u64,
        _fellows: &[&Self],
    ) -> Vec<Self::Msg> {
        vec![msg.clone()]
    }

    /// Another message that a traitor could sign in place of `msg`, by the name of the choice.
    fn alternative(
        &self,
        _choice: &str,
        _msg: &Self::Msg,
        _fellows: &[&Self],
    ) -> Option<Self::Msg> {
        None
    }

    /// A message that a correct node does not send after this step, although recipients would count
    /// it. Only a traitor's [`Self::lie`] or [`Self::alternative`] for it is ever sent.
    fn unsent(&self, _input: Input<'_, Self>) -> Option<(To, Self::Msg)> {
        None
    }

    /// The step of a second copy that tells other camps another genuine story.
    ///
    /// The default tells the same one.
    fn step_as_twin(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        self.step(input, moment, out);
    }

    /// The timer whose running out makes a traitor disturb the others, if any.
    fn provocation() -> Option<Self::Timer> {
        None
    }

    /// Where membership changes: each group of nodes that must have a quorum for progress at present,
    /// with the size of that quorum. Empty where the scenario's own quorum applies.
    #[must_use]
    fn configurations(_nodes: &[Self]) -> Vec<(Rc<[NodeId]>, usize)> {
        Vec::new()
    }
}
