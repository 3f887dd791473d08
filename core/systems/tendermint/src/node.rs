//! The state machine of a node: a validator or a client.

use crate::message::Msg;
use crate::spec::SPEC;
use crate::spec::settings::{self, Settings};
use crate::validator::Validator;
use crate::{node_view, rules, stage};
use quorumscope_bft::client::{Client, Replicated};
use quorumscope_bft::service::Service;
use quorumscope_bft::session::Session;
use quorumscope_bft::stage::stored::{self, Holder};
use quorumscope_engine::base::copy_on_write::make_mut;
use quorumscope_engine::drawing::stage::{MainValue, Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    Absorb, AuthenticatedSender, DiskState, Input, Moment, NodeContext, NodeDetails, NodeId,
    NodeSummary, Op, Out, Protocol, Rule,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::identities::Identities;
use quorumscope_engine::text;
use std::rc::Rc;

/// A node of Tendermint.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Node {
    /// Decides and executes requests.
    Validator(Rc<Validator>),
    /// Submits requests, and accepts f + 1 matching replies.
    Client(Rc<Identities<Client>>),
}

/// The timers of Tendermint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Timer {
    /// A validator waits for the proposal.
    Propose,
    /// It waits for a polka.
    Prevote,
    /// It waits for a decision.
    Precommit,
    /// Its next gossip is due.
    Gossip,
    /// A client waits for its reply.
    Retry,
}

impl Node {
    /// The validator, unless it is a client.
    pub(crate) fn validator(&self) -> Option<&Validator> {
        match self {
            Self::Validator(validator) => Some(validator),
            Self::Client(_) => None,
        }
    }
}

/// The fast path for votes; returns whether it handled the message. It is skipped while a snapshot
/// shares the validator's state.
#[inline(always)]
fn absorb(node: &mut Node, from: AuthenticatedSender, msg: &Msg) -> bool {
    if let (Node::Validator(validator), Msg::Vote(kind, label)) = (node, msg)
        && let Some(validator) = Rc::get_mut(validator)
    {
        return validator.is_peer(from) && validator.absorb(from, *kind, *label);
    }
    false
}

impl Replicated for Node {
    const RETRY: Timer = Timer::Retry;
    const SEND_REQUEST: &'static Rule = rules::SEND_REQUEST;
    const RESEND_REQUEST: &'static Rule = rules::RESEND_REQUEST;
    const ACCEPT_REPLY: &'static Rule = rules::ACCEPT_REPLY;

    fn request(op: Op) -> Msg {
        Msg::Request(op)
    }

    fn reply_in(msg: &Msg) -> Option<(Op, u64)> {
        match msg {
            Msg::Reply(op, result) => Some((*op, *result)),
            _ => None,
        }
    }
}

impl Holder for Node {
    fn service(&self) -> Option<&Service> {
        match self {
            Self::Validator(validator) => Some(&validator.service),
            Self::Client(_) => None,
        }
    }

    fn session(&self) -> Option<&Session> {
        match self {
            Self::Validator(_) => None,
            Self::Client(client) => Some(client.oldest().session()),
        }
    }
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Settings;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| stored::main_value(run, node).or_else(|| Some(stage::main_value(run, node)));
    const RINGS: Option<RingSource<Self>> = Some(stage::RINGS);
    const STAGING: Staging<Self> = stage::STAGING;
    const FAST_PATH: Option<Absorb<Self>> = Some(absorb);

    fn settings(args: &Args, _: &Membership) -> Settings {
        settings::read(args)
    }

    fn new(context: NodeContext<Settings>) -> Self {
        if context.serves() {
            Self::Validator(Rc::new(Validator::new(context)))
        } else {
            let client = Client::new(&context, context.settings.client_timeout);
            Self::Client(Rc::new(Identities::new(context.concurrency(), client)))
        }
    }

    #[inline(always)]
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::Validator(validator) => make_mut(validator).step(input, out),
            Self::Client(client) => make_mut(client).step(input, moment, out),
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        match self {
            Self::Validator(validator) => Self::Validator(Rc::new(validator.rebooted(kept))),
            Self::Client(client) => Self::Client(Rc::new(client.rebooted(|it| it.rebooted(kept)))),
        }
    }

    fn sketch(&self) -> NodeSummary {
        match self {
            Self::Validator(validator) => node_view::summary(validator),
            Self::Client(client) => client.summary(),
        }
    }

    fn details(&self) -> NodeDetails {
        match self {
            Self::Validator(validator) => node_view::details(validator),
            Self::Client(client) => client.details(),
        }
    }

    fn bytes(&self) -> usize {
        match self {
            Self::Validator(server) => server.bytes(),
            Self::Client(client) => client.bytes(),
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Propose => text!("propose"),
            Timer::Prevote => text!("prevote"),
            Timer::Precommit => text!("precommit"),
            Timer::Gossip => text!("gossip"),
            Timer::Retry => text!("retry"),
        }
    }

    fn adopt_strategy(&mut self, behaviour: &str, args: &Args) {
        if let Self::Validator(validator) = self {
            make_mut(validator).adopt_strategy(behaviour, args);
        }
    }

    fn strategy_has_deviated(&self) -> bool {
        self.validator().is_some_and(|it| it.strategy.has_deviated)
    }

    fn false_messages(&self, lie: &str, msg: &Msg, _: NodeId, bits: u64, _: &[&Self]) -> Vec<Msg> {
        self.validator()
            .map_or_else(|| vec![msg.clone()], |it| it.lie(lie, msg, bits))
    }

    fn is_proposal(msg: &Msg) -> bool {
        matches!(msg, Msg::Proposal(_))
    }

    fn vote_for(vote: &Msg, proposal: &Msg) -> Option<Msg> {
        match (vote, proposal) {
            (Msg::Vote(kind, _), Msg::Proposal(rival)) => {
                Some(Msg::Vote(*kind, rival.body().label()))
            }
            _ => None,
        }
    }

    fn alternative(&self, choice: &str, msg: &Msg, _: &[&Self]) -> Option<Msg> {
        self.validator()?.alternative(choice, msg)
    }

    fn step_as_twin(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        if let Self::Validator(validator) = self {
            make_mut(validator).act_as_twin();
        }
        self.step(input, moment, out);
    }
}
