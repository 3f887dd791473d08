//! A Paxos node, which passes each input to its role.
//!
//! Every node has exactly one role for the whole run: acceptor, proposer or learner. This module
//! connects the roles to the simulator, and the protocol's rules are in the module of each role.
//! Only proposers have a timer or take script actions.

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
    /// Returns the values that this node knows to be decided, or `None` for an acceptor.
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
            (Role::Acceptor(role), Input::Message { from, msg }) => {
                role.receive(context, from.sender(), msg, out);
            }
            (Role::Learner(role), Input::Message { from, msg }) => {
                role.receive(context, from, msg, out);
            }
            (Role::Proposer(role), Input::Message { from, msg }) => {
                role.receive((context, moment), from, msg, out);
            }
            (Role::Proposer(role), Input::Start) => role.start((context, moment), out),
            (Role::Proposer(role), Input::Timer(())) => role.retry((context, moment), out),
            _ => {}
        }
    }

    fn perform(&mut self, action: &str, args: &Args, moment: &Moment, out: &mut Out<Self>) {
        match (&mut self.role, action) {
            (Role::Proposer(proposer), "time-out") => proposer.retry((&self.context, moment), out),
            (Role::Proposer(proposer), _) => {
                proposer.propose((&self.context, moment), Request::of(args), out);
            }
            _ => {}
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        let role = match &self.role {
            Role::Acceptor(acceptor) => Role::Acceptor(acceptor.rebooted(&self.context, kept)),
            Role::Proposer(proposer) => Role::Proposer(proposer.rebooted(kept).into()),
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
            Role::Acceptor(acceptor) => NodeSummary {
                round: acceptor.promised().map_or(0, |ballot| ballot.number),
                ..idle
            },
            Role::Proposer(proposer) => proposer.sketch(&self.context, idle),
            Role::Learner(_) => idle,
        }
    }

    fn details(&self) -> NodeDetails {
        let facts = match &self.role {
            Role::Acceptor(acceptor) => {
                vec![counted(text!("slots accepted"), acceptor.slots() as u64)]
            }
            Role::Proposer(proposer) => vec![counted(
                text!("undecided values"),
                proposer.pending.len() as u64,
            )],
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
