//! Connects HotStuff's replica to the node that all BFT systems share.
//!
//! `quorumscope_bft` provides the client, and the node that is either a client or a replica. The
//! two traits implemented here give that code HotStuff's messages, timers and lies. The protocol
//! itself is in `replica`.

use crate::message::Msg;
use crate::replica::{Replica, attacks};
use crate::spec::SPEC;
use crate::spec::settings::{self, Settings};
use crate::{node_view, rules, stage};
use quorumscope_bft::client::{Client, Replicated};
use quorumscope_bft::node::Server;
use quorumscope_bft::service::Service;
use quorumscope_bft::spec::OLD_VALUE;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{MainValue, Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, NodeContext, NodeDetails, NodeId, NodeSummary, Op, Out, Rule,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::text;

/// A node of HotStuff: a replica, or a client of the service.
pub type Node = quorumscope_bft::node::Node<Replica>;

/// The timers of HotStuff.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Timer {
    /// The pacemaker's timer: a busy replica waits for the end of its view.
    View,
    /// A client waits for its reply.
    Retry,
}

impl Replicated for Replica {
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

impl Server for Replica {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Settings;
    type Client = Client;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Node> = stage::STAGING;
    const RINGS: RingSource<Node> = stage::RINGS;
    const MAIN_VALUE: fn(&Observer<'_, Node>, NodeId) -> MainValue = stage::main_value;
    const TIMERS_ARE_DEADLINES: bool = true;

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
            Timer::View => text!("view"),
            Timer::Retry => text!("retry"),
        }
    }

    fn adopt_strategy(&mut self, behaviour: &str, args: &Args) {
        self.adopt(behaviour, args);
    }

    fn strategy_has_deviated(node: &Node) -> bool {
        node.replica()
            .is_some_and(|replica| replica.attack.has_deviated)
    }

    fn false_messages(node: &Node, lie: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
        let stale_reply = (lie == OLD_VALUE).then(|| Self::alternative(node, lie, msg));
        stale_reply
            .flatten()
            .map_or_else(|| attacks::lie(lie, msg, bits), |reply| vec![reply])
    }

    fn alternative(node: &Node, choice: &str, msg: &Msg) -> Option<Msg> {
        attacks::alternative(node.replica()?, choice, msg)
    }

    fn is_proposal(msg: &Msg) -> bool {
        matches!(msg, Msg::Propose(..))
    }

    fn vote_for(vote: &Msg, proposal: &Msg) -> Option<Msg> {
        match (vote, proposal) {
            (Msg::Vote(phase, ..), Msg::Propose(_, block)) => {
                Some(Msg::Vote(*phase, block.clone(), block.label().digest))
            }
            _ => None,
        }
    }

    fn before_twin_step(&mut self, _: &Input<'_, Node>, _: &mut Out<Node>) {
        self.attack.is_second_twin = true;
    }
}
