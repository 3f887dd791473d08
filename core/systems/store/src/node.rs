//! Defines the node that the engine runs, which is a replica or a client, and its timers. Each
//! method passes its input on to the node's role.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use crate::client::Client;
use crate::message::Packet;
use crate::replica::Replica;
use crate::spec::{self, SPEC, Setup};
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

/// The node context of this system.
pub(crate) type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Setup>>;

/// A replica or a client.
#[derive(Clone, Debug)]
pub enum Store {
    /// A replica, which stores every key.
    Replica(Rc<Replica>),
    /// A client, which issues reads and writes.
    Client(Rc<Client>),
}

/// The timers of replicas and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// A client's earliest deadline; one timer serves all its pending operations.
    Deadline,
    /// Anti-entropy with the next replica [22].
    AntiEntropy,
    /// A fallback replica retries its hinted handoff [23].
    HintedHandoff,
    /// The primary's heartbeat [24].
    Heartbeat,
    /// The primary replicates new writes [24].
    Replicate,
    /// The failover timeout: no message has come from the primary [24].
    Failover,
}

impl Protocol for Store {
    type Msg = Packet;
    type Timer = Timer;
    type Settings = Rc<Setup>;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const TIMEOUT: fn(&Observer<'_, Self>, NodeId) -> Option<f32> = |run, node| match run.node(node)
    {
        Self::Replica(_) => None,
        Self::Client(client) => client.timeout_left(run.monotonic_time(node)),
    };
    const STAGING: Staging<Self> = stage::STAGING;

    fn settings(args: &Args, membership: &Membership) -> Rc<Setup> {
        spec::settings(args, membership).into()
    }

    fn new(context: NodeContext) -> Self {
        if context.serves() {
            Self::Replica(Rc::new(Replica::new(context)))
        } else {
            Self::Client(Rc::new(Client::new(context)))
        }
    }

    #[inline]
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::Replica(replica) => Rc::make_mut(replica).step(input, out),
            Self::Client(client) => Rc::make_mut(client).step(input, moment, out),
        }
    }

    fn rebooted(&self, disk: DiskState) -> Self {
        match self {
            Self::Replica(replica) => Self::Replica(Rc::new(replica.rebooted(disk))),
            Self::Client(client) => Self::Client(Rc::new(client.rebooted())),
        }
    }

    fn sketch(&self) -> NodeSummary {
        match self {
            Self::Replica(replica) => replica.summary(),
            Self::Client(client) => client.summary(),
        }
    }

    fn details(&self) -> NodeDetails {
        match self {
            Self::Replica(replica) => replica.details(),
            Self::Client(client) => client.details(),
        }
    }

    fn is_deadline(&self, timer: Timer) -> bool {
        match self {
            Self::Replica(_) => timer == Timer::Failover,
            Self::Client(client) => client.awaits_message(),
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Deadline => text!("deadline"),
            Timer::AntiEntropy => text!("compare"),
            Timer::HintedHandoff => text!("hand-over"),
            Timer::Heartbeat => text!("beat"),
            Timer::Replicate => text!("ship"),
            Timer::Failover => text!("silence"),
        }
    }
}
