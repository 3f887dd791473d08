//! A node of Paxos, and the dispatch of its inputs to its role.

use super::acceptor::Acceptor;
use super::learner::{Decisions, Learner};
use super::proposer::{Proposer, Request};
use super::spec::{ACCEPTORS, PROPOSERS, settings};
use super::{Msg, SPEC, Settings, stage};
use quorumscope_engine::drawing::stage::{MainValue, Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out, Protocol, counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text;

pub(super) type Context = NodeContext<Settings>;

#[derive(Clone, Debug)]
pub(super) enum Role {
    Acceptor(Acceptor),
    Proposer(Box<Proposer>),
    Learner(Box<Learner>),
}

/// An acceptor, a proposer or a learner.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) context: Context,
    pub(super) role: Role,
}

impl Node {
    /// What it has decided, unless it is an acceptor.
    pub(super) fn decisions(&self) -> Option<&Decisions> {
        match &self.role {
            Role::Acceptor(_) => None,
            Role::Proposer(proposer) => Some(&proposer.decided),
            Role::Learner(learner) => Some(&learner.decided),
        }
    }
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = ();
    type Settings = Settings;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const RINGS: Option<RingSource<Self>> = Some(stage::RINGS);
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Settings {
        settings::read(args, membership)
    }

    fn new(context: Context) -> Self {
        let role = match context.membership.role_index(context.id()) {
            ACCEPTORS => Role::Acceptor(Acceptor::new()),
            PROPOSERS => Role::Proposer(Proposer::new(&context).into()),
            _ => Role::Learner(Box::default()),
        };
        Self { context, role }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        let context = &self.context;
        match (&mut self.role, input) {
            (Role::Acceptor(it), Input::Message { from, msg }) => {
                it.receive(context, from.sender(), msg, out);
            }
            (Role::Learner(it), Input::Message { from, msg }) => {
                it.receive(context, from, msg, out);
            }
            (Role::Proposer(it), Input::Message { from, msg }) => {
                it.receive((context, moment), from, msg, out);
            }
            (Role::Proposer(it), Input::Start) => it.start((context, moment), out),
            (Role::Proposer(it), Input::Timer(())) => it.retry((context, moment), out),
            _ => {}
        }
    }

    fn perform(&mut self, action: &str, args: &Args, moment: &Moment, out: &mut Out<Self>) {
        match (&mut self.role, action) {
            (Role::Proposer(it), "time-out") => it.retry((&self.context, moment), out),
            (Role::Proposer(it), _) => it.propose((&self.context, moment), Request::of(args), out),
            _ => {}
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        let role = match &self.role {
            Role::Acceptor(it) => Role::Acceptor(it.rebooted(&self.context, kept)),
            Role::Proposer(it) => Role::Proposer(it.rebooted(kept).into()),
            Role::Learner(_) => Role::Learner(Box::default()),
        };
        let context = self.context.clone();
        Self { context, role }
    }

    fn sketch(&self) -> NodeSummary {
        let idle = NodeSummary {
            phase: text!("idle"),
            done: self.decisions().map_or(0, Decisions::count),
            ..NodeSummary::default()
        };
        match &self.role {
            Role::Acceptor(it) => NodeSummary {
                round: it.promised().map_or(0, |ballot| ballot.number),
                ..idle
            },
            Role::Proposer(it) => it.sketch(&self.context, idle),
            Role::Learner(_) => idle,
        }
    }

    fn details(&self) -> NodeDetails {
        let facts = match &self.role {
            Role::Acceptor(it) => vec![counted(text!("slots accepted"), it.slots() as u64)],
            Role::Proposer(it) => vec![counted(text!("undecided values"), it.pending.len() as u64)],
            Role::Learner(_) => Vec::new(),
        };
        NodeDetails {
            summary: self.sketch(),
            facts,
            ..NodeDetails::default()
        }
    }

    fn is_deadline(&self, _timer: ()) -> bool {
        true
    }

    fn timer_name(_timer: ()) -> &'static str {
        text!("retry")
    }
}
