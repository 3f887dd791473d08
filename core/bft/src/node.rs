//! The node of a replicated service: a replica or a client.
//!
//! The simulator expects one [`Protocol`] type for all roles of a system. [`Node`] is that type for
//! every protocol of this family: it passes each input to the replica or the client that it holds.
//! A protocol therefore implements only [`Server`] for its replica. The state is behind an `Rc`, so
//! a snapshot shares it with the run until the node's next step.

use crate::service::Service;
use crate::session::Session;
use crate::stage::stored;
use quorumscope_engine::base::copy_on_write::make_mut;
use quorumscope_engine::drawing::stage::{MainValue, Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    Absorb, AuthenticatedSender, DiskState, Input, Message, Moment, NodeContext, NodeDetails,
    NodeId, NodeSummary, Out, Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::identities::{Identities, Sequential};
use std::fmt::Debug;
use std::rc::Rc;

/// A node of the protocol whose replicas are of type `S`.
#[derive(Clone, Debug)]
pub enum Node<S: Server> {
    /// Orders and executes requests.
    Replica(Rc<S>),
    /// Submits requests, and accepts f + 1 matching replies.
    Client(Rc<Identities<S::Client>>),
}

/// The replica of a protocol, together with all else in which that protocol differs from the rest
/// of the family. An item has the meaning of the item of [`Protocol`] with the same name.
pub trait Server: Clone + Debug + 'static {
    /// The messages of replicas and clients.
    type Msg: Message;
    /// The timers of replicas and clients.
    type Timer: Copy + Ord + Debug + 'static;
    /// The protocol's settings.
    type Settings: Clone + Debug + 'static;
    /// The protocol's client.
    type Client: ServiceClient<Self>;

    /// The description of the system.
    const SPEC: &'static Spec;
    /// How the page draws the system.
    const STAGING: Staging<Node<Self>>;
    /// The votes that each node counts.
    const RINGS: RingSource<Node<Self>>;
    /// The main value of a node's card, unless the node shows a stored value.
    const MAIN_VALUE: fn(&Observer<'_, Node<Self>>, NodeId) -> MainValue;
    /// Whether the simulator offers each message to [`Self::absorb`] first.
    const HAS_FAST_PATH: bool = false;
    /// The answer of [`Protocol::is_deadline`] for every timer.
    const TIMERS_ARE_DEADLINES: bool = false;
    /// The answer of [`Protocol::disruptive_timer`].
    const DISRUPTIVE_TIMER: Option<Self::Timer> = None;

    /// Converts a scenario's settings.
    fn settings(args: &Args) -> Self::Settings;

    /// Creates a replica in its initial state.
    fn new(context: NodeContext<Self::Settings>) -> Self;

    /// Handles one input.
    fn step(&mut self, input: Input<'_, Node<Self>>, out: &mut Out<Node<Self>>);

    /// Handles a message on the [fast path](Absorb), and returns whether that was possible.
    fn absorb(&mut self, _from: AuthenticatedSender, _msg: &Self::Msg) -> bool {
        false
    }

    /// Returns the replica after a restart.
    #[must_use]
    fn rebooted(&self, kept: DiskState) -> Self;

    /// Returns the replica's copy of the service.
    fn service(&self) -> &Service;

    /// Returns what the replica's card and reports show.
    fn sketch(&self) -> NodeSummary;

    /// Returns what the replica's inspector shows.
    fn details(&self) -> NodeDetails;

    /// Returns the approximate size of the replica in bytes.
    fn bytes(&self) -> usize;

    /// Returns the name of a timer in traces.
    fn timer_name(timer: Self::Timer) -> &'static str;

    /// Makes a Byzantine replica follow a strategy.
    fn adopt_strategy(&mut self, behaviour: &str, args: &Args);

    /// Returns whether a node's strategy has made it deviate from the protocol.
    fn strategy_has_deviated(_node: &Node<Self>) -> bool {
        true
    }

    /// Returns the messages that a Byzantine replica or client sends in place of `msg`.
    fn false_messages(node: &Node<Self>, lie: &str, msg: &Self::Msg, bits: u64) -> Vec<Self::Msg>;

    /// Returns the message that a manually controlled node sends for a choice.
    fn alternative(node: &Node<Self>, choice: &str, msg: &Self::Msg) -> Option<Self::Msg>;

    /// Returns whether a message proposes a value.
    fn is_proposal(msg: &Self::Msg) -> bool;

    /// Returns the same kind of vote for another proposal.
    fn vote_for(vote: &Self::Msg, proposal: &Self::Msg) -> Option<Self::Msg>;

    /// Prepares the second copy of a two-faced replica for an input, which it then handles as usual.
    fn before_twin_step(&mut self, input: &Input<'_, Node<Self>>, out: &mut Out<Node<Self>>);
}

/// A client identity of the protocol whose replicas are of type `S`. Each identity has one request
/// outstanding at a time, so a client node uses several identities to send concurrent requests.
pub trait ServiceClient<S: Server>: Sequential<Node<S>> + Debug + 'static {
    /// Creates a client in its initial state.
    fn new(context: NodeContext<S::Settings>) -> Self;

    /// Returns the client after a restart.
    #[must_use]
    fn rebooted(&self, kept: DiskState) -> Self;

    /// Returns the client's requests and replies.
    fn session(&self) -> &Session;
}

impl<S: Server> Node<S> {
    /// Returns the replica, unless the node is a client.
    #[must_use]
    pub fn replica(&self) -> Option<&S> {
        match self {
            Self::Replica(replica) => Some(replica),
            Self::Client(_) => None,
        }
    }

    /// Returns a replica's copy of the service.
    pub(crate) fn service(&self) -> Option<&Service> {
        self.replica().map(S::service)
    }

    /// Returns the session that a client's card shows, which is the session with the oldest
    /// request.
    pub(crate) fn session(&self) -> Option<&Session> {
        match self {
            Self::Replica(_) => None,
            Self::Client(client) => Some(client.oldest().session()),
        }
    }

    /// Offers a message to a replica's fast path. While a snapshot shares the replica's state, the
    /// message takes the normal path, which copies that state.
    #[inline(always)]
    fn absorb(&mut self, from: AuthenticatedSender, msg: &S::Msg) -> bool {
        if let Self::Replica(replica) = self
            && let Some(replica) = Rc::get_mut(replica)
        {
            return replica.absorb(from, msg);
        }
        false
    }
}

impl<S: Server> Protocol for Node<S> {
    type Msg = S::Msg;
    type Timer = S::Timer;
    type Settings = S::Settings;
    const SPEC: &'static Spec = S::SPEC;
    const STAGING: Staging<Self> = S::STAGING;
    const RINGS: Option<RingSource<Self>> = Some(S::RINGS);
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| stored::main_value(run, node).or_else(|| Some((S::MAIN_VALUE)(run, node)));
    const FAST_PATH: Option<Absorb<Self>> = if S::HAS_FAST_PATH {
        Some(Self::absorb)
    } else {
        None
    };

    fn settings(args: &Args, _: &Membership) -> S::Settings {
        S::settings(args)
    }

    fn new(context: NodeContext<S::Settings>) -> Self {
        if context.serves() {
            Self::Replica(Rc::new(S::new(context)))
        } else {
            let identities = Identities::new(context.concurrency(), S::Client::new(context));
            Self::Client(Rc::new(identities))
        }
    }

    #[inline(always)]
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::Replica(replica) => make_mut(replica).step(input, out),
            Self::Client(client) => make_mut(client).step(input, moment, out),
        }
    }

    fn is_deadline(&self, _: S::Timer) -> bool {
        S::TIMERS_ARE_DEADLINES
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        match self {
            Self::Replica(replica) => Self::Replica(Rc::new(replica.rebooted(kept))),
            Self::Client(client) => {
                Self::Client(Rc::new(client.rebooted(|identity| identity.rebooted(kept))))
            }
        }
    }

    fn sketch(&self) -> NodeSummary {
        match self {
            Self::Replica(replica) => replica.sketch(),
            Self::Client(client) => client.summary(),
        }
    }

    fn details(&self) -> NodeDetails {
        match self {
            Self::Replica(replica) => replica.details(),
            Self::Client(client) => client.details(),
        }
    }

    fn bytes(&self) -> usize {
        match self {
            Self::Replica(replica) => replica.bytes(),
            Self::Client(client) => client.bytes(),
        }
    }

    fn timer_name(timer: S::Timer) -> &'static str {
        S::timer_name(timer)
    }

    fn adopt_strategy(&mut self, behaviour: &str, args: &Args) {
        if let Self::Replica(replica) = self {
            make_mut(replica).adopt_strategy(behaviour, args);
        }
    }

    fn strategy_has_deviated(&self) -> bool {
        S::strategy_has_deviated(self)
    }

    fn false_messages(
        &self,
        lie: &str,
        msg: &S::Msg,
        _to: NodeId,
        bits: u64,
        _colluders: &[&Self],
    ) -> Vec<S::Msg> {
        S::false_messages(self, lie, msg, bits)
    }

    fn alternative(&self, choice: &str, msg: &S::Msg, _colluders: &[&Self]) -> Option<S::Msg> {
        S::alternative(self, choice, msg)
    }

    fn is_proposal(msg: &S::Msg) -> bool {
        S::is_proposal(msg)
    }

    fn vote_for(vote: &S::Msg, proposal: &S::Msg) -> Option<S::Msg> {
        S::vote_for(vote, proposal)
    }

    fn step_as_twin(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        if let Self::Replica(replica) = self {
            make_mut(replica).before_twin_step(&input, out);
        }
        self.step(input, moment, out);
    }

    fn disruptive_timer() -> Option<S::Timer> {
        S::DISRUPTIVE_TIMER
    }
}
