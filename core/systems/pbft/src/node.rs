//! The state machine of a node.

use crate::client::Client;
use crate::message::Msg;
use crate::replica::{self, Replica};
use crate::spec::{self, SPEC, Settings};
use crate::{node_view, stage};
use quorumscope_bft::service::Service;
use quorumscope_bft::session::Session;
use quorumscope_bft::stage::stored::{self, Holder};
use quorumscope_engine::base::copy_on_write::make_mut;
use quorumscope_engine::drawing::stage::{MainValue, Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    Absorb, AuthenticatedSender, DiskState, Input, Moment, NodeDetails, NodeId, NodeSummary, Out,
    Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::identities::Identities;
use quorumscope_engine::text;
use std::rc::Rc;

/// A node's identity, membership and settings.
pub(crate) type NodeContext = quorumscope_engine::model::protocol::NodeContext<Settings>;

/// A node of pBFT: a replica, or a client of the service.
#[derive(Clone, Debug)]
pub enum Pbft {
    /// Orders and executes requests.
    Replica(Rc<Replica>),
    /// Submits requests, and accepts f + 1 matching replies.
    Client(Rc<Identities<Client>>),
}

/// The timers of pBFT.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// The view-change timer: a backup waits for a request to execute, or for NEW-VIEW.
    View,
    /// Retransmits VIEW-CHANGE until the new view starts.
    Retransmit,
    /// A lagging replica requests a state transfer.
    CatchUp,
    /// A client waits for its reply.
    Retry,
    /// The next periodic STATUS message.
    Status,
}

/// The fast path for PREPARE and COMMIT; returns whether it handled the message. It is skipped
/// while a simulation snapshot shares the replica's state.
#[inline(always)]
fn absorb(node: &mut Pbft, from: AuthenticatedSender, msg: &Msg) -> bool {
    if let Pbft::Replica(replica) = node
        && let Some(replica) = Rc::get_mut(replica)
    {
        return replica.absorb(from, msg);
    }
    false
}

impl Holder for Pbft {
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

impl Protocol for Pbft {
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
        spec::settings(args)
    }

    fn new(context: NodeContext) -> Self {
        if context.serves() {
            Self::Replica(Rc::new(Replica::new(context)))
        } else {
            Self::Client(Rc::new(Identities::new(
                context.concurrency(),
                Client::new(context),
            )))
        }
    }

    #[inline(always)]
    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match self {
            Self::Replica(replica) => make_mut(replica).step(input, out),
            Self::Client(client) => make_mut(client).step(input, moment, out),
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        match self {
            Self::Replica(replica) => {
                Self::Replica(Rc::new(replica::disk::rebooted(replica, kept)))
            }
            Self::Client(client) => {
                Self::Client(Rc::new(client.rebooted(|identity| identity.rebooted(kept))))
            }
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
            Self::Replica(replica) => replica.bytes(),
            Self::Client(client) => client.bytes(),
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::View => text!("view"),
            Timer::Retransmit => text!("repeat"),
            Timer::CatchUp => text!("catch-up"),
            Timer::Retry => text!("retry"),
            Timer::Status => text!("status"),
        }
    }

    fn adopt_strategy(&mut self, _: &str, args: &Args) {
        if let Self::Replica(replica) = self {
            let has_several_clients = replica.context.membership.clients() > 1;
            make_mut(replica).splits_clients =
                has_several_clients && args.flag(spec::SPLIT_CLIENTS);
        }
    }

    fn false_messages(
        &self,
        lie: &str,
        msg: &Msg,
        _to: NodeId,
        bits: u64,
        _: &[&Self],
    ) -> Vec<Msg> {
        match self {
            Self::Replica(replica) => replica::lies::lie(replica, lie, msg, bits),
            Self::Client(client) => replica::lies::client_lie(client.oldest(), lie, msg, bits),
        }
    }

    fn is_proposal(msg: &Msg) -> bool {
        matches!(msg, Msg::PrePrepare(..))
    }

    fn vote_for(vote: &Msg, proposal: &Msg) -> Option<Msg> {
        match (vote, proposal) {
            (Msg::Prepare(_), Msg::PrePrepare(label, _)) => Some(Msg::Prepare(*label)),
            (Msg::Commit(_), Msg::PrePrepare(label, _)) => Some(Msg::Commit(*label)),
            _ => None,
        }
    }

    fn alternative(&self, choice: &str, msg: &Msg, _: &[&Self]) -> Option<Msg> {
        match self {
            Self::Replica(replica) => replica::lies::alternative(replica, choice, msg),
            Self::Client(client) => replica::lies::another_request(client.oldest(), choice, msg),
        }
    }

    fn step_as_twin(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        if let Self::Replica(replica) = self {
            replica::lies::equivocate_as_twin(make_mut(replica), &input, out);
        }
        self.step(input, moment, out);
    }

    fn disruptive_timer() -> Option<Timer> {
        Some(Timer::View)
    }
}
