//! The state machine of a node.

use crate::message::Msg;
use crate::replica::{Replica, attacks};
use crate::spec::SPEC;
use crate::spec::settings::{self, Settings};
use crate::{node_view, rules, stage};
use quorumscope_bft::client::{Client, Replicated};
use quorumscope_bft::service::Service;
use quorumscope_bft::session::Session;
use quorumscope_bft::spec::OLD_VALUE;
use quorumscope_bft::stage::stored::{self, Holder};
use quorumscope_engine::base::copy_on_write::make_mut;
use quorumscope_engine::drawing::stage::{MainValue, Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Op, Out, Protocol,
    Rule,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::identities::Identities;
use quorumscope_engine::text;
use std::rc::Rc;

/// A node of HotStuff: a replica, or a client of the service.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Node {
    /// Orders and executes requests.
    Replica(Rc<Replica>),
    /// Submits requests, and accepts f + 1 matching replies.
    Client(Rc<Identities<Client>>),
}

/// The timers of HotStuff.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Timer {
    /// The pacemaker's timer: a busy replica waits for the end of its view.
    View,
    /// A client waits for its reply.
    Retry,
}

impl Node {
    /// Its state, if it is a replica.
    pub(crate) fn replica(&self) -> Option<&Replica> {
        match self {
            Self::Replica(replica) => Some(replica),
            Self::Client(_) => None,
        }
    }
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
            Self::Replica(replica) => Some(&replica.service),
            Self::Client(_) => None,
        }
    }

    fn session(&self) -> Option<&Session> {
        match self {
            Self::Replica(_) => None,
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

    fn settings(args: &Args, _: &Membership) -> Settings {
        settings::read(args)
    }

    fn new(context: NodeContext<Settings>) -> Self {
        if context.serves() {
            Self::Replica(Rc::new(Replica::new(context)))
        } else {
            let timeout = context.settings.client_timeout;
            let client = Client::new(&context, timeout);
            Self::Client(Rc::new(Identities::new(context.concurrency(), client)))
        }
    }

    #[inline(always)]
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::Replica(replica) => make_mut(replica).step(input, out),
            Self::Client(client) => make_mut(client).step(input, moment, out),
        }
    }

    fn is_deadline(&self, _: Timer) -> bool {
        true
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        match self {
            Self::Replica(replica) => Self::Replica(Rc::new(replica.rebooted(kept))),
            Self::Client(client) => Self::Client(Rc::new(client.rebooted(|it| it.rebooted(kept)))),
        }
    }

    fn sketch(&self) -> NodeSummary {
        match self {
            Self::Replica(replica) => node_view::summary(replica),
            Self::Client(client) => client.summary(),
        }
    }

    fn details(&self) -> NodeDetails {
        match self {
            Self::Replica(replica) => node_view::details(replica),
            Self::Client(client) => client.details(),
        }
    }

    fn bytes(&self) -> usize {
        match self {
            Self::Replica(server) => server.bytes(),
            Self::Client(client) => client.bytes(),
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::View => text!("view"),
            Timer::Retry => text!("retry"),
        }
    }

    fn adopt_strategy(&mut self, behaviour: &str, args: &Args) {
        if let Self::Replica(replica) = self {
            make_mut(replica).adopt(behaviour, args);
        }
    }

    fn strategy_has_deviated(&self) -> bool {
        self.replica().is_some_and(|it| it.attack.has_deviated)
    }

    fn false_messages(&self, lie: &str, msg: &Msg, _: NodeId, bits: u64, _: &[&Self]) -> Vec<Msg> {
        let old = (lie == OLD_VALUE).then(|| self.alternative(lie, msg, &[]));
        old.flatten()
            .map_or_else(|| attacks::lie(lie, msg, bits), |reply| vec![reply])
    }

    fn is_proposal(msg: &Msg) -> bool {
        matches!(msg, Msg::Propose(..))
    }

    fn vote_for(vote: &Msg, proposal: &Msg) -> Option<Msg> {
        match (vote, proposal) {
            (Msg::Vote(phase, ..), Msg::Propose(_, block)) => {
                Some(Msg::Vote(*phase, block.clone(), block.label().digest))
            }
            _ => None,
        }
    }

    fn alternative(&self, choice: &str, msg: &Msg, _: &[&Self]) -> Option<Msg> {
        attacks::alternative(self.replica()?, choice, msg)
    }

    fn step_as_twin(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        if let Self::Replica(replica) = self {
            make_mut(replica).attack.is_second_twin = true;
        }
        self.step(input, moment, out);
    }
}
