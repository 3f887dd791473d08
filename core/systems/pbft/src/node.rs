//! Connects pBFT to the simulation engine.
//!
//! A node is either a replica or a client. The engine's generic `Node` covers both, and reaches the
//! replica through the `Server` trait that is implemented here. Most methods only delegate: to
//! `replica` for the protocol, to `node_view` and `stage` for display, and to `replica::lies` for
//! Byzantine behaviour. This module also lists the protocol's timers.

use crate::client::Client;
use crate::message::Msg;
use crate::replica::{self, Replica};
use crate::spec::{self, SPEC, Settings};
use crate::{node_view, stage};
use quorumscope_bft::node::{Node, Server};
use quorumscope_bft::service::Service;
use quorumscope_engine::drawing::stage::{MainValue, Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, DiskState, Input, NodeDetails, NodeId, NodeSummary, Out,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::text;

/// A node's identity, membership and settings.
pub(crate) type NodeContext = quorumscope_engine::model::protocol::NodeContext<Settings>;

/// A node of pBFT: a replica, or a client of the service.
pub type Pbft = Node<Replica>;

/// The timers of pBFT.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// The view-change timer: a backup waits for a request to execute, or for NEW-VIEW.
    View,
    /// Makes a replica retransmit its VIEW-CHANGE until the new view starts.
    Retransmit,
    /// Makes a lagging replica request a state transfer.
    CatchUp,
    /// Makes a client retransmit a request that has not been answered.
    Retry,
    /// Makes a replica send its next periodic STATUS message.
    Status,
}

impl Server for Replica {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Settings;
    type Client = Client;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Pbft> = stage::STAGING;
    const RINGS: RingSource<Pbft> = stage::RINGS;
    const MAIN_VALUE: fn(&Observer<'_, Pbft>, NodeId) -> MainValue = stage::main_value;
    const HAS_FAST_PATH: bool = true;
    const DISRUPTIVE_TIMER: Option<Timer> = Some(Timer::View);

    fn settings(args: &Args) -> Settings {
        spec::settings(args)
    }

    fn new(context: NodeContext) -> Self {
        Self::new(context)
    }

    #[inline(always)]
    fn step(&mut self, input: Input<'_, Pbft>, out: &mut Out<Pbft>) {
        self.step(input, out);
    }

    #[inline(always)]
    fn absorb(&mut self, from: AuthenticatedSender, msg: &Msg) -> bool {
        self.absorb(from, msg)
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        replica::disk::rebooted(self, kept)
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
            Timer::Retransmit => text!("repeat"),
            Timer::CatchUp => text!("catch-up"),
            Timer::Retry => text!("retry"),
            Timer::Status => text!("status"),
        }
    }

    fn adopt_strategy(&mut self, _: &str, args: &Args) {
        let has_several_clients = self.context.membership.clients() > 1;
        self.splits_clients = has_several_clients && args.flag(spec::SPLIT_CLIENTS);
    }

    fn false_messages(node: &Pbft, lie: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
        match node {
            Pbft::Replica(replica) => replica::lies::lie(replica, lie, msg, bits),
            Pbft::Client(client) => replica::lies::client_lie(client.oldest(), lie, msg, bits),
        }
    }

    fn alternative(node: &Pbft, choice: &str, msg: &Msg) -> Option<Msg> {
        match node {
            Pbft::Replica(replica) => replica::lies::alternative(replica, choice, msg),
            Pbft::Client(client) => replica::lies::another_request(client.oldest(), choice, msg),
        }
    }

    fn is_proposal(msg: &Msg) -> bool {
        matches!(msg, Msg::PrePrepare(..))
    }

    fn vote_for(vote: &Msg, proposal: &Msg) -> Option<Msg> {
        match (vote, proposal) {
            (Msg::Prepare(_), Msg::PrePrepare(label, _)) => Some(Msg::Prepare(*label)),
            (Msg::Commit(_), Msg::PrePrepare(label, _)) => Some(Msg::Commit(*label)),
            _ => None,
        }
    }

    fn before_twin_step(&mut self, input: &Input<'_, Pbft>, out: &mut Out<Pbft>) {
        replica::lies::equivocate_as_twin(self, input, out);
    }
}
