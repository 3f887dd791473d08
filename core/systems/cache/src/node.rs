//! The state machine of a node, which passes each input to the node's role: origin, edge cache or
//! client.
//!
//! Each role's state is behind an `Rc`, so a cloned node shares the state until its next step.

use crate::client::Client;
use crate::edge::Edge;
use crate::message::Msg;
use crate::origin::Origin;
use crate::spec::{self, SPEC, Settings};
use crate::stage;
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeDetails, NodeId, NodeSummary, Out, Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text;
use std::rc::Rc;

pub(crate) type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Settings>>;

/// The origin server.
pub(crate) const ORIGIN: NodeId = NodeId(0);
/// The role index of the edge caches.
pub(crate) const EDGES: usize = 1;

/// A node of the caching system: the origin, an edge cache or a client.
#[derive(Clone, Debug)]
pub enum Cache {
    /// The origin server, which holds the latest version of each key.
    Origin(Rc<Origin>),
    /// An edge cache.
    Edge(Rc<Edge>),
    /// A client, which sends GETs and PUTs.
    Client(Rc<Client>),
}

/// The timers that a node can set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// The node's earliest deadline; all its timeouts share this timer.
    Deadline,
}

impl Protocol for Cache {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const TIMEOUT: fn(&Observer<'_, Self>, NodeId) -> Option<f32> = |run, node| match run.node(node)
    {
        Self::Origin(_) => None,
        Self::Edge(edge) => edge.timeout_left(run.local_time(node)),
        Self::Client(client) => client.timeout_left(run.local_time(node)),
    };
    const STAGING: Staging<Self> = stage::STAGING;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        spec::settings(args, membership).into()
    }

    fn new(context: NodeContext) -> Self {
        match context.membership.role_index(context.id()) {
            0 => Self::Origin(Rc::new(Origin::new(context))),
            EDGES => Self::Edge(Rc::new(Edge::new(context))),
            _ => Self::Client(Rc::new(Client::new(context))),
        }
    }

    #[inline]
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::Origin(origin) => Rc::make_mut(origin).step(input, moment, out),
            Self::Edge(edge) => Rc::make_mut(edge).step(input, moment, out),
            Self::Client(client) => Rc::make_mut(client).step(input, moment, out),
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        match self {
            Self::Origin(origin) => Self::Origin(Rc::new(origin.rebooted(kept))),
            Self::Edge(edge) => Self::Edge(Rc::new(edge.rebooted())),
            Self::Client(client) => Self::Client(Rc::new(client.rebooted())),
        }
    }

    fn sketch(&self) -> NodeSummary {
        match self {
            Self::Origin(origin) => origin.summary(),
            Self::Edge(edge) => edge.summary(),
            Self::Client(client) => client.summary(),
        }
    }

    fn details(&self) -> NodeDetails {
        match self {
            Self::Origin(origin) => origin.details(),
            Self::Edge(edge) => edge.details(),
            Self::Client(client) => client.details(),
        }
    }

    /// Returns whether the timer is a timeout for an awaited message. The origin's timer never is,
    /// because the origin waits for leases to end, not for a reply.
    fn is_deadline(&self, _: Timer) -> bool {
        match self {
            Self::Origin(_) => false,
            Self::Edge(edge) => edge.awaits_message(),
            Self::Client(client) => client.awaits_message(),
        }
    }

    fn timer_name(_: Timer) -> &'static str {
        text!("deadline")
    }
}
