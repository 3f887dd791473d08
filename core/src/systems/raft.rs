//! Raft: one leader at a time puts all commands in order, and a majority of servers keeps them.
//!
//! Servers believe each other: they may stop and come back, but none of them lies. The rules have
//! numbers, which stand beside the code that follows them; where they come from is said in
//! `raft/rules.rs`. One room for each: `election` [1-6, 35], `leader` and `follower` [10-14], `reads`
//! [32], `change` [37-38], `snapshot` [20, 25], `client` [30].

mod change;
mod charts;
mod client;
pub(super) mod comparable;
pub(super) mod display;
mod election;
pub mod flaw;
mod follower;
mod kinds;
mod leader;
mod lies;
mod log;
mod machine;
mod members;
mod message;
mod portrait;
mod presets;
mod reads;
mod reasons;
mod rules;
mod server;
mod snapshot;
mod spec;
pub(super) mod stage;

use crate::cast::Cast;
use crate::knob::Args;
use crate::protocol::{Input, Kept, Label, Moment, NodeId, Op, Out, Portrait, Protocol, Sketch};
use crate::sharing::own;
use crate::spec::Spec;
use crate::stage::Staging;
use crate::systems::System;
use crate::text;
use client::Client;
pub use message::Msg;
use server::Server;
pub use spec::{SPEC, Settings};
use std::rc::Rc;

/// Raft and its prepared runs.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: reasons::REASONS,
    lessons: spec::LESSONS,
    metrics: spec::METRICS,
    charts: charts::ALL,
    ..System::bare(SPEC)
};

/// A place in a cluster.
type Seat = crate::protocol::Seat<Rc<Settings>>;

/// A server or a client.
#[derive(Clone, Debug)]
pub enum Raft {
    /// Keeps the log.
    Server(Rc<Server>),
    /// Asks for commands.
    Client(Rc<Client>),
}

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// A server has heard no leader for too long [2].
    Election,
    /// The leader says that it is there, or says again what had no answer [10].
    Heartbeat,
    /// The leader looks whether a majority still hears it [36].
    Majority,
    /// A client has no answer [30].
    Retry,
}

impl Protocol for Raft {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Self> = stage::STAGING;

    fn settings(args: &Args, cast: &Cast) -> Rc<Settings> {
        spec::settings(args, cast).into()
    }

    fn new(seat: Seat) -> Self {
        match seat.serves() {
            true => Self::Server(Rc::new(Server::new(seat))),
            false => Self::Client(Rc::new(Client::new(seat))),
        }
    }

    #[inline]
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::Server(server) => own(server).step(input, moment, out),
            Self::Client(client) => own(client).step(input, out),
        }
    }

    fn rebooted(&self, kept: Kept) -> Self {
        match self {
            Self::Server(server) => Self::Server(Rc::new(server.rebooted(kept))),
            Self::Client(client) => Self::Client(Rc::new(client.rebooted())),
        }
    }

    fn sketch(&self) -> Sketch {
        match self {
            Self::Server(server) => server.sketch(),
            Self::Client(client) => client.sketch(),
        }
    }

    fn portrait(&self) -> Portrait {
        match self {
            Self::Server(server) => server.portrait(),
            Self::Client(client) => client.portrait(),
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Election => text!("election"),
            Timer::Heartbeat => text!("heartbeat"),
            Timer::Majority => text!("majority"),
            Timer::Retry => text!("retry"),
        }
    }

    fn lie(&self, lie: &str, msg: &Msg, to: NodeId, bits: u64, _: &[&Self]) -> Vec<Msg> {
        vec![lies::lie(lie, msg, to, bits).unwrap_or_else(|| msg.clone())]
    }

    fn alternative(&self, choice: &str, msg: &Msg, _: &[&Self]) -> Option<Msg> {
        lies::lie(choice, msg, NodeId(1), 1)
    }

    fn provocation() -> Option<Timer> {
        Some(Timer::Election)
    }

    fn configurations(nodes: &[Self]) -> Vec<(Rc<[NodeId]>, usize)> {
        change::configurations(nodes).unwrap_or_default()
    }
}

/// What an operation is known by in traces.
fn label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number.into(),
        digest: crate::consistency::name_of(op.client, op.number),
    }
}

/// What a step is about that concerns a term and no entry.
const fn of_term(term: u32) -> Label {
    Label {
        view: term,
        sequence: 0,
        digest: 0,
    }
}
