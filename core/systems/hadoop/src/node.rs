//! The state machine of a node, which passes each input to the node's role: NameNode, DataNode or
//! client.
//!
//! Each role's state is behind an `Rc`, so a cloned node shares the state until its next step.

use crate::client::Client;
use crate::datanode::DataNode;
use crate::message::Msg;
use crate::namenode::NameNode;
use crate::spec::{self, SPEC, Settings};
use crate::stage;
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeDetails, NodeId, NodeSummary, Out, Protocol, StateFields,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text;
use std::rc::Rc;

/// A node's identity, membership and settings.
pub(crate) type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Settings>>;

/// Role indices, in order of node IDs.
pub(crate) const NAMENODES: usize = 0;
pub(crate) const STANDBYS: usize = 1;
pub(crate) const DATANODES: usize = 2;

/// A cluster node or a client.
#[derive(Clone, Debug)]
pub enum Hadoop {
    /// The active or standby NameNode.
    NameNode(Rc<NameNode>),
    /// A DataNode, which also runs tasks.
    DataNode(Rc<DataNode>),
    /// A client that submits word count jobs.
    Client(Rc<Client>),
}

/// Timers, and the identifiers of disk and CPU work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// A node's earliest deadline; all its timeouts share this timer.
    Deadline,
    /// The next heartbeat of a DataNode or NameNode.
    Heartbeat,
    /// The disk write of a block.
    Store(u32),
    /// The CPU work for one step of a task, with the ID of that work item.
    TaskStep(u32),
}

impl Protocol for Hadoop {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const TIMEOUT: fn(&Observer<'_, Self>, NodeId) -> Option<f32> = |run, node| match run.node(node)
    {
        Self::NameNode(namenode) => namenode.timeout_left(run.local_time(node)),
        Self::DataNode(datanode) => datanode.timeout_left(run.local_time(node)),
        Self::Client(client) => client.timeout_left(run.local_time(node)),
    };
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        Rc::new(spec::settings(args, membership))
    }

    fn new(context: NodeContext) -> Self {
        match context.membership.role_index(context.id()) {
            NAMENODES | STANDBYS => Self::NameNode(Rc::new(NameNode::new(context))),
            DATANODES => Self::DataNode(Rc::new(DataNode::new(context))),
            _ => Self::Client(Rc::new(Client::new(context))),
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::NameNode(namenode) => Rc::make_mut(namenode).step(input, moment, out),
            Self::DataNode(datanode) => Rc::make_mut(datanode).step(input, moment, out),
            Self::Client(client) => Rc::make_mut(client).step(input, moment, out),
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        match self {
            Self::NameNode(namenode) => Self::NameNode(Rc::new(namenode.rebooted(kept))),
            Self::DataNode(datanode) => Self::DataNode(Rc::new(datanode.rebooted(kept))),
            Self::Client(client) => Self::Client(Rc::new(client.rebooted())),
        }
    }

    fn sketch(&self) -> NodeSummary {
        match self {
            Self::NameNode(namenode) => namenode.summary(),
            Self::DataNode(datanode) => datanode.summary(),
            Self::Client(client) => client.summary(),
        }
    }

    fn details(&self) -> NodeDetails {
        match self {
            Self::NameNode(namenode) => namenode.details(),
            Self::DataNode(datanode) => datanode.details(),
            Self::Client(client) => client.details(),
        }
    }

    fn facts(&self) -> StateFields {
        match self {
            Self::DataNode(datanode) => datanode.facts(),
            other => other.details().facts,
        }
    }

    fn is_deadline(&self, timer: Timer) -> bool {
        timer == Timer::Deadline
            && match self {
                Self::NameNode(namenode) => namenode.awaits_message(),
                Self::DataNode(datanode) => datanode.awaits_message(),
                Self::Client(client) => client.awaits_message(),
            }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Deadline => text!("deadline"),
            Timer::Heartbeat => text!("beat"),
            Timer::Store(_) => text!("store"),
            Timer::TaskStep(_) => text!("work"),
        }
    }
}
