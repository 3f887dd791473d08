//! Drives a single node by hand, so that a test can send it messages that no Byzantine behaviour
//! would.
//!
//! A [`Driver`] feeds one input at a time to a protocol's state machine. Each input returns a
//! [`Reaction`], which holds the node's effects for the test to inspect.

use quorumscope_engine::model::protocol::{
    AuthenticatedSender, DiskState, Effect, Input, Message, Moment, NodeId, Op, Protocol, Signed,
    Voters,
};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::simulation::single_node;

/// A single node without a network. The node's clock stands still, and its timers expire only on
/// demand.
pub struct Driver<P: Protocol> {
    /// The node's state.
    pub node: P,
    scenario: Scenario,
    moment: Moment,
}

impl<P: Protocol> Driver<P> {
    /// Starts a node of a scenario, whose script is ignored.
    #[must_use]
    pub fn new(scenario: Scenario, id: u16) -> Self {
        let (context, moment) = single_node::<P>(&scenario, NodeId(id));
        let mut driver = Self {
            node: P::new(context),
            scenario,
            moment,
        };
        driver.step(Input::Start);
        driver
    }

    /// Delivers a message as if node `from` had sent it.
    pub fn receive(&mut self, from: u16, msg: &P::Msg) -> Reaction<P> {
        let from = AuthenticatedSender::forged(NodeId(from));
        self.step(Input::Message { from, msg })
    }

    /// Delivers the same message from each of these nodes.
    pub fn receive_all(&mut self, from: &[u16], msg: &P::Msg) -> Reaction<P> {
        Reaction(
            from.iter()
                .flat_map(|sender| self.receive(*sender, msg).0)
                .collect(),
        )
    }

    /// Issues a request at a client.
    pub fn request(&mut self, op: Op) -> Reaction<P> {
        self.step(Input::Request(op))
    }

    /// Lets a timer expire.
    pub fn expire(&mut self, timer: P::Timer) -> Reaction<P> {
        self.step(Input::Timer(timer))
    }

    /// Restarts the node from its disk.
    pub fn restart(&mut self, kept: DiskState) -> Reaction<P> {
        self.node = self.node.rebooted(kept);
        self.step(Input::Start)
    }

    /// Signs a body as if node `by` had signed it.
    pub fn sign<T>(&self, by: u16, body: T) -> Signed<T> {
        single_node::<P>(&self.scenario, NodeId(by)).0.sign(body)
    }

    fn step(&mut self, input: Input<'_, P>) -> Reaction<P> {
        let mut effects = Vec::new();
        self.node.step(input, &self.moment, &mut effects);
        Reaction(effects)
    }
}

/// The effects with which a node reacted to an input, in order.
pub struct Reaction<P: Protocol>(pub Vec<Effect<P>>);

impl<P: Protocol> Reaction<P> {
    /// Returns the messages that the node sent. A multicast counts as one message.
    pub fn messages(&self) -> impl Iterator<Item = &P::Msg> {
        self.0.iter().filter_map(|effect| match effect {
            Effect::Send(_, msg) => Some(msg),
            _ => None,
        })
    }

    /// Returns the kinds of the sent messages, separated by spaces.
    #[must_use]
    pub fn sent(&self) -> String {
        Vec::from_iter(
            self.messages()
                .map(|message| P::SPEC.kinds[message.kind()].name),
        )
        .join(" ")
    }

    /// Returns the names of the rules that the node cited, separated by spaces.
    #[must_use]
    pub fn rules(&self) -> String {
        let names = self.0.iter().filter_map(|effect| match effect {
            Effect::RecordRule(rule, _) => Some(rule.name),
            _ => None,
        });
        Vec::from_iter(names).join(" ")
    }
}

/// Returns a set of voters that holds these nodes.
#[must_use]
pub fn voters(nodes: &[u16]) -> Voters {
    let mut voter_set = Voters::default();
    for node in nodes {
        voter_set.insert(AuthenticatedSender::forged(NodeId(*node)));
    }
    voter_set
}
