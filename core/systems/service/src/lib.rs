//! Load balancing and scaling: clients, load balancers, servers and external providers.
//!
//! Each role has a module: `client` [12, 13], `balancer` [11, 15, 16, 18], `server` [14, 17, 19,
//! 20, 21, 22] and `provider` [19].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.
//!
//! This crate is internal: programs use it as `quorumscope_core::systems::service`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod balancer;
mod charts;
mod client;
mod cores;
mod display;
pub mod flaw;
mod kinds;
mod message;
mod overview;
mod presets;
mod provider;
mod reasons;
mod removable;
mod rules;
mod server;
mod spec;
mod stage;

use balancer::Balancer;
use client::Client;
pub use message::Msg;
#[doc(hidden)]
pub use overview::rpc_opening;
use provider::Provider;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::extensions::Extensions;
use quorumscope_engine::model::knob::Args;
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Label, Moment, NodeDetails, NodeSummary, Op, Out, Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::model::stage::Staging;
use quorumscope_engine::registry::{Extras, System};
use quorumscope_engine::text;
use server::Server;
pub use spec::{SPEC, Settings};
use std::rc::Rc;

/// The service, with its presets, metrics and charts.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: reasons::REASONS,
    lessons: spec::LESSONS,
    metrics: spec::METRICS,
    charts: charts::ALL,
    ..System::bare(SPEC)
};

#[doc(hidden)]
pub const EXTRAS: Extras = Extras {
    display_names: &display::NAMES,
    opening: stage::OPENING,
    overview: overview::OVERVIEW,
    experiments: overview::EXPERIMENTS,
    closed_forms: charts::CLOSED_FORMS,
    rule_terms: rules::TERMS,
    ..Extras::NONE
};

/// A node's identity, membership and settings.
type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Settings>>;

/// Role indices, in the order in which nodes are numbered [6].
const BALANCERS: usize = 0;
const SERVERS: usize = 1;
const PROVIDERS: usize = 2;

/// A machine of the service, or a client.
#[derive(Clone, Debug)]
pub enum Service {
    /// A load balancer, which dispatches requests to servers.
    Balancer(Rc<Balancer>),
    /// A server, which processes requests.
    Server(Rc<Server>),
    /// An external provider, which servers call.
    Provider(Rc<Provider>),
    /// A client.
    Client(Rc<Client>),
}

/// Timers, and the identifiers of CPU work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// A node's earliest deadline: all its timeouts share this timer [6].
    Deadline,
    /// The next health check.
    Probe,
    /// The next autoscaling check.
    Scale,
    /// The task that runs on the core with this index.
    #[doc(alias = "Work")]
    Piece(u16),
}

impl Protocol for Service {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Self> = stage::STAGING;
    const EXTENSIONS: &'static Extensions = stage::EXTENSIONS;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        spec::settings(args, membership).into()
    }

    fn new(context: NodeContext) -> Self {
        match context.cast.role_index(context.id()) {
            BALANCERS => Self::Balancer(Rc::new(Balancer::new(context))),
            SERVERS => Self::Server(Rc::new(Server::new(context))),
            PROVIDERS => Self::Provider(Rc::new(Provider::new(context))),
            _ => Self::Client(Rc::new(Client::new(context))),
        }
    }

    #[inline]
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::Balancer(balancer) => Rc::make_mut(balancer).step(input, moment, out),
            Self::Server(server) => Rc::make_mut(server).step(input, moment, out),
            Self::Provider(provider) => Rc::make_mut(provider).step(input, out),
            Self::Client(client) => Rc::make_mut(client).step(input, moment, out),
        }
    }

    /// A restart loses a machine's work [1]; a client keeps its pending requests.
    fn rebooted(&self, disk: DiskState) -> Self {
        match self {
            Self::Balancer(balancer) => Self::Balancer(Rc::new(balancer.rebooted())),
            Self::Server(server) => Self::Server(Rc::new(server.rebooted(disk))),
            Self::Provider(provider) => Self::Provider(Rc::new(provider.rebooted())),
            Self::Client(client) => Self::Client(Rc::new(client.rebooted())),
        }
    }

    fn sketch(&self) -> NodeSummary {
        match self {
            Self::Balancer(balancer) => balancer.summary(),
            Self::Server(server) => server.summary(),
            Self::Provider(provider) => provider.summary(),
            Self::Client(client) => client.summary(),
        }
    }

    fn portrait(&self) -> NodeDetails {
        match self {
            Self::Balancer(balancer) => balancer.details(),
            Self::Server(server) => server.details(),
            Self::Provider(provider) => provider.details(),
            Self::Client(client) => client.details(),
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Deadline => text!("deadline"),
            Timer::Probe => text!("probe"),
            Timer::Scale => text!("scale"),
            Timer::Piece(_) => text!("work"),
        }
    }
}

/// An operation's label in traces.
fn label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number.into(),
        digest: result_of(op),
    }
}

/// The label of a step that concerns no operation.
const NO_LABEL: Label = Label {
    view: 0,
    sequence: 0,
    digest: 0,
};

/// An operation's result.
fn result_of(op: Op) -> u64 {
    mix(u64::from(op.client.0) << 32 | u64::from(op.number))
}

/// Random bits for one choice, derived from the random seed that the operation carries
/// (`op.ticket`) [2].
const fn random_bits(op: Op, (attempt, part): (u32, u16), stream: u16) -> u64 {
    let salt = (attempt as u64) << 32 | (part as u64) << 16 | stream as u64;
    mix(op.ticket ^ mix(salt.wrapping_add(1)))
}

#[cfg(test)]
quorumscope_testkit::register!(crate);
