//! The state machine of a node, which passes each input to the node's role: load balancer, server,
//! provider or client.
//!
//! Each role's state is behind an `Rc`, so a cloned node shares the state until its next step.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use crate::balancer::Balancer;
use crate::client::Client;
use crate::message::Msg;
use crate::provider::Provider;
use crate::server::Server;
use crate::spec::{self, SPEC, Settings};
use crate::stage;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeDetails, NodeId, NodeSummary, Op, Out, Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text;
use std::rc::Rc;

/// A node's identity, membership and settings.
pub(crate) type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Settings>>;

/// Role indices, in the order in which nodes are numbered [6].
pub(crate) const BALANCERS: usize = 0;
pub(crate) const SERVERS: usize = 1;
pub(crate) const PROVIDERS: usize = 2;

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
    Work(u16),
}

impl Protocol for Service {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const TIMEOUT: fn(&Observer<'_, Self>, NodeId) -> Option<f32> = |run, node| match run.node(node)
    {
        Self::Balancer(balancer) => {
            let probe = Self::timer_name(Timer::Probe);
            balancer.patience_left(run.world.timer_left(node, &[probe])?)
        }
        Self::Server(server) => server.timeout_left(run.local_time(node)),
        Self::Provider(_) => None,
        Self::Client(client) => client.timeout_left(run.local_time(node)),
    };
    const STAGING: Staging<Self> = stage::STAGING;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        spec::settings(args, membership).into()
    }

    fn new(context: NodeContext) -> Self {
        match context.membership.role_index(context.id()) {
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

    /// Returns the node's state after a restart. A machine loses its work [1], but a client keeps
    /// its pending requests.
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

    fn details(&self) -> NodeDetails {
        match self {
            Self::Balancer(balancer) => balancer.details(),
            Self::Server(server) => server.details(),
            Self::Provider(provider) => provider.details(),
            Self::Client(client) => client.details(),
        }
    }

    /// Returns whether the timer is a timeout for an awaited message. The next health check is the
    /// deadline for the replies to the previous check.
    fn is_deadline(&self, timer: Timer) -> bool {
        match (self, timer) {
            (Self::Balancer(balancer), Timer::Deadline) => balancer.awaits_message(),
            (Self::Server(server), Timer::Deadline) => server.awaits_message(),
            (Self::Client(client), Timer::Deadline) => client.awaits_message(),
            (Self::Balancer(balancer), Timer::Probe) => balancer.awaits_health_reply(),
            _ => false,
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Deadline => text!("deadline"),
            Timer::Probe => text!("probe"),
            Timer::Scale => text!("scale"),
            Timer::Work(_) => text!("work"),
        }
    }
}

/// Returns an operation's result, which is a hash of its client and its number.
pub(crate) fn result_of(op: Op) -> u64 {
    mix(u64::from(op.client.0) << 32 | u64::from(op.number))
}

/// Returns the random bits for one choice, derived from the seed that the operation carries in
/// `op.random_bits` [2]. The other arguments distinguish the choices made for the same operation.
pub(crate) const fn random_bits(op: Op, attempt: u32, part: u16, stream: u16) -> u64 {
    let salt = (attempt as u64) << 32 | (part as u64) << 16 | stream as u64;
    mix(op.random_bits ^ mix(salt.wrapping_add(1)))
}
