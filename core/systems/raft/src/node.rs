//! Connects Raft to the simulation engine.
//!
//! [`Raft`] is the state of one node, which is either a server or a client. Its `Protocol`
//! implementation mostly delegates: to `server` and `client` for the protocol, to `stage` for
//! display, and to `server::lies` for Byzantine behaviour. The state is held in an `Rc`, so copies
//! of a run share a node until that node changes.
//!
//! This module also lists the protocol's timers.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use crate::client::Client;
use crate::message::Msg;
use crate::server::{self, Server};
use crate::spec::{self, SPEC, Settings};
use crate::stage;
use quorumscope_engine::base::copy_on_write::make_mut;
use quorumscope_engine::drawing::stage::{Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeDetails, NodeId, NodeSummary, Out, Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::model::workload::REQUEST_BYTES;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::identities::Identities;
use quorumscope_engine::text;
use std::rc::Rc;

/// A node's identity, membership and settings.
pub(crate) type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Settings>>;

/// A server or a client.
#[derive(Clone, Debug)]
pub enum Raft {
    /// A server, which keeps a copy of the log.
    Server(Rc<Server>),
    /// A client, which submits commands.
    Client(Rc<Identities<Client>>),
}

/// The timers of Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// The election timeout [2].
    Election,
    /// The leader's next heartbeat or retransmission [10].
    Heartbeat,
    /// The leader's next CheckQuorum [36].
    CheckQuorum,
    /// A client's request timeout [30].
    Retry,
}

impl Protocol for Raft {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const RINGS: Option<RingSource<Self>> = Some(stage::RINGS);
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        spec::settings(args, membership).into()
    }

    fn read_workload(settings: &mut Rc<Settings>, workload: &Args) {
        let bytes = workload.number(REQUEST_BYTES.name);
        Rc::make_mut(settings).request_bytes = bytes.map_or(0, i64::unsigned_abs);
    }

    fn new(context: NodeContext) -> Self {
        if context.serves() {
            Self::Server(Rc::new(Server::new(context)))
        } else {
            Self::Client(Rc::new(Identities::new(
                context.concurrency(),
                Client::new(context),
            )))
        }
    }

    #[inline]
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::Server(server) => make_mut(server).step(input, moment, out),
            Self::Client(client) => make_mut(client).step(input, moment, out),
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        match self {
            Self::Server(server) => Self::Server(Rc::new(server.rebooted(kept))),
            Self::Client(client) => Self::Client(Rc::new(client.rebooted(Client::rebooted))),
        }
    }

    fn sketch(&self) -> NodeSummary {
        match self {
            Self::Server(server) => server.summary(),
            Self::Client(client) => client.summary(),
        }
    }

    fn details(&self) -> NodeDetails {
        match self {
            Self::Server(server) => server.details(),
            Self::Client(client) => client.details(),
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Election => text!("election"),
            Timer::Heartbeat => text!("heartbeat"),
            Timer::CheckQuorum => text!("majority"),
            Timer::Retry => text!("retry"),
        }
    }

    fn false_messages(&self, lie: &str, msg: &Msg, to: NodeId, bits: u64, _: &[&Self]) -> Vec<Msg> {
        vec![server::lies::lie(lie, msg, to, bits).unwrap_or_else(|| msg.clone())]
    }

    fn alternative(&self, choice: &str, msg: &Msg, _: &[&Self]) -> Option<Msg> {
        server::lies::lie(choice, msg, NodeId(1), 1)
    }

    fn disruptive_timer() -> Option<Timer> {
        Some(Timer::Election)
    }

    fn configurations(nodes: &[Self]) -> Vec<(Rc<[NodeId]>, usize)> {
        server::reconfiguration::configurations(nodes).unwrap_or_default()
    }
}
