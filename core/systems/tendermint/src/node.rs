//! Connects Tendermint to the simulation engine.
//!
//! A node is either a validator or a client. The generic `Node` and the client are shared with
//! other Byzantine protocols, and reach the validator through the two traits that are implemented
//! here. `Replicated` tells the client how to send requests and read replies. `Server` mostly
//! delegates: to `validator` for the protocol and its lies, and to `node_view` and `stage` for
//! display.
//!
//! This module also lists the protocol's timers.

use crate::message::Msg;
use crate::spec::SPEC;
use crate::spec::settings::{self, Settings};
use crate::validator::Validator;
use crate::{node_view, rules, stage};
use quorumscope_bft::client::{Client, Replicated};
use quorumscope_bft::node::Server;
use quorumscope_bft::service::Service;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{MainValue, Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, DiskState, Input, NodeContext, NodeDetails, NodeId, NodeSummary, Op, Out,
    Rule,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::text;

/// A node of Tendermint. Its replicas are called validators.
pub type Node = quorumscope_bft::node::Node<Validator>;

/// The timers of Tendermint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Timer {
    /// A validator waits for the proposal.
    Propose,
    /// A validator waits for a polka, which is a quorum of prevotes for one value.
    Prevote,
    /// A validator waits for a decision before it starts the next round.
    Precommit,
    /// A validator's next gossip is due.
    Gossip,
    /// A client waits for its reply.
    Retry,
}

impl Replicated for Validator {
    const RETRY: Timer = Timer::Retry;
    const SEND_REQUEST: &'static Rule = rules::SEND_REQUEST;
    const RESEND_REQUEST: &'static Rule = rules::RESEND_REQUEST;
    const ACCEPT_REPLY: &'static Rule = rules::ACCEPT_REPLY;

    fn client_timeout(settings: &Settings) -> Span {
        settings.client_timeout
    }

    fn request(op: Op) -> Msg {
        Msg::Request(op)
    }

    fn reply_in(msg: &Msg) -> Option<(Op, u64)> {
        match msg {
            Msg::Reply(op, result) => Some((*op, *result)),
            _ => None,
        }
    }
}

impl Server for Validator {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Settings;
    type Client = Client;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Node> = stage::STAGING;
    const RINGS: RingSource<Node> = stage::RINGS;
    const MAIN_VALUE: fn(&Observer<'_, Node>, NodeId) -> MainValue = stage::main_value;
    const HAS_FAST_PATH: bool = true;

    fn settings(args: &Args) -> Settings {
        settings::read(args)
    }

    fn new(context: NodeContext<Settings>) -> Self {
        Self::new(context)
    }

    #[inline(always)]
    fn step(&mut self, input: Input<'_, Node>, out: &mut Out<Node>) {
        self.step(input, out);
    }

    #[inline(always)]
    fn absorb(&mut self, from: AuthenticatedSender, msg: &Msg) -> bool {
        let Msg::Vote(kind, label) = msg else {
            return false;
        };
        self.is_peer(from) && self.absorb(from, *kind, *label)
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        self.rebooted(kept)
    }

    fn service(&self) -> &Service {
        &self.service
    }

    fn sketch(&self) -> NodeSummary {
        node_view::summary(self)
    }

    fn details(&self) -> NodeDetails {
        node_view::details(self)
    }

    fn bytes(&self) -> usize {
        self.bytes()
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Propose => text!("propose"),
            Timer::Prevote => text!("prevote"),
            Timer::Precommit => text!("precommit"),
            Timer::Gossip => text!("gossip"),
            Timer::Retry => text!("retry"),
        }
    }

    fn adopt_strategy(&mut self, behaviour: &str, args: &Args) {
        self.adopt_strategy(behaviour, args);
    }

    fn strategy_has_deviated(node: &Node) -> bool {
        node.replica()
            .is_some_and(|validator| validator.strategy.has_deviated)
    }

    fn false_messages(node: &Node, lie: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
        match node.replica() {
            Some(validator) => validator.lie(lie, msg, bits),
            None => vec![msg.clone()],
        }
    }

    fn alternative(node: &Node, choice: &str, msg: &Msg) -> Option<Msg> {
        node.replica()?.alternative(choice, msg)
    }

    fn is_proposal(msg: &Msg) -> bool {
        matches!(msg, Msg::Proposal(_))
    }

    fn vote_for(vote: &Msg, proposal: &Msg) -> Option<Msg> {
        match (vote, proposal) {
            (Msg::Vote(kind, _), Msg::Proposal(rival)) => {
                Some(Msg::Vote(*kind, rival.body().label()))
            }
            _ => None,
        }
    }

    fn before_twin_step(&mut self, _: &Input<'_, Node>, _: &mut Out<Node>) {
        self.act_as_twin();
    }
}
