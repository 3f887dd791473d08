//! Helpers for pBFT's unit tests, which drive a single node, inspect its effects, and build the
//! messages of other nodes.

use super::certificate::{CheckpointProof, Prepared};
use super::message::{Batch, Msg, NewView, Proposal, StateReply, ViewChange, digest};
use super::replica::Replica;
use super::replica::checkpoint::Snapshot;
use super::{Pbft, Timer};
use crate::{NodeContext, Settings};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Effect, Input, Label, NodeId, Op, Signed, Voters,
};
use quorumscope_engine::shared::identities::Sequential;
use std::rc::Rc;

/// Returns one of four replicas (f = 1, Q = 3) that serve a single client, node 4.
pub(super) fn replica(id: u16) -> Replica {
    replica_with(id, Settings::default())
}

pub(super) fn replica_with(id: u16, settings: Settings) -> Replica {
    Replica::new(context(id, settings))
}

/// Returns one of four replicas that serve `clients` clients, numbered from node 4 on.
pub(super) fn replica_serving(clients: u16, id: u16) -> Replica {
    let mut context = context(id, Settings::default());
    context.membership = context.membership.with(1, clients);
    Replica::new(context)
}

pub(super) fn context(id: u16, settings: Settings) -> NodeContext {
    NodeContext::among(id, 4, settings)
}

/// Returns settings with a checkpoint at every second sequence number, so that tests stay short.
pub(super) fn short_checkpoints() -> Settings {
    Settings {
        checkpoint_interval: 2,
        window: 4,
        ..Settings::default()
    }
}

pub(super) const fn op(number: u32) -> Op {
    Op::plain(NodeId(4), number, false)
}

pub(super) fn batch(number: u32) -> Batch {
    Rc::new([op(number)])
}

pub(super) fn label(view: u32, sequence: u64, batch: &Batch) -> Label {
    Label {
        view,
        sequence,
        digest: digest(batch),
    }
}

pub(super) const fn sender(id: u16) -> AuthenticatedSender {
    AuthenticatedSender::forged(NodeId(id))
}

pub(super) fn voters(ids: &[u16]) -> Voters {
    let mut voters = Voters::default();
    for id in ids {
        voters.insert(sender(*id));
    }
    voters
}

/// The effects of one input.
pub(super) struct Effects(Vec<Effect<Pbft>>);

impl Effects {
    pub(super) fn effects(&self) -> &[Effect<Pbft>] {
        &self.0
    }

    /// Returns the names of the rules applied, in order.
    pub(super) fn rules(&self) -> Vec<&'static str> {
        let rule = |effect: &Effect<Pbft>| match effect {
            Effect::RecordRule(rule, _) => Some(rule.name),
            _ => None,
        };
        self.0.iter().filter_map(rule).collect()
    }

    /// Returns the kinds of the messages sent, in order.
    pub(super) fn kinds(&self) -> Vec<&'static str> {
        use quorumscope_engine::model::protocol::Message;
        let kinds = self.messages().into_iter().map(Message::kind);
        kinds.map(|kind| super::kinds::KINDS[kind].name).collect()
    }

    /// Returns the messages sent.
    pub(super) fn messages(&self) -> Vec<&Msg> {
        let sent = self.0.iter().filter_map(|effect| match effect {
            Effect::Send(_, msg) => Some(msg),
            _ => None,
        });
        sent.collect()
    }

    /// Returns the duration that `timer` was set to, if it was set.
    pub(super) fn sets(&self, timer: Timer) -> Option<Span> {
        self.0.iter().find_map(|effect| match effect {
            Effect::SetTimer(set, span) if *set == timer => Some(*span),
            _ => None,
        })
    }

    /// Returns whether `timer` was cancelled.
    pub(super) fn stops(&self, timer: Timer) -> bool {
        let stops = |effect: &Effect<Pbft>| matches!(effect, Effect::CancelTimer(t) if *t == timer);
        self.0.iter().any(stops)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

pub(super) fn step_replica(replica: &mut Replica, input: Input<'_, Pbft>) -> Effects {
    let mut out = Vec::new();
    replica.step(input, &mut out);
    Effects(out)
}

pub(super) fn step_client(client: &mut crate::client::Client, input: Input<'_, Pbft>) -> Effects {
    let mut out = Vec::new();
    client.handle(input, &mut out);
    Effects(out)
}

pub(super) fn receive(replica: &mut Replica, from: u16, msg: &Msg) -> Effects {
    let from = sender(from);
    step_replica(replica, Input::Message { from, msg })
}

pub(super) fn expire(replica: &mut Replica, timer: Timer) -> Effects {
    step_replica(replica, Input::Timer(timer))
}

/// Delivers a PRE-PREPARE from the primary of view 0.
pub(super) fn propose(replica: &mut Replica, sequence: u64, batch: &Batch) -> Effects {
    let label = label(0, sequence, batch);
    receive(replica, 0, &Msg::PrePrepare(label, batch.clone()))
}

/// Delivers all messages that a backup of view 0 needs to execute a batch.
pub(super) fn execute(replica: &mut Replica, sequence: u64, batch: &Batch) -> Effects {
    let label = label(0, sequence, batch);
    propose(replica, sequence, batch);
    for from in others(replica) {
        receive(replica, from, &Msg::Prepare(label));
    }
    let commits = others(replica).map(|from| receive(replica, from, &Msg::Commit(label)));
    Effects(commits.into_iter().flat_map(|after| after.0).collect())
}

/// Returns the IDs of the three other replicas.
pub(super) fn others(replica: &Replica) -> [u16; 3] {
    let id = replica.id().0;
    [1, 2, 3].map(|step| (id + step) % 4)
}

/// Returns a snapshot at `sequence`, with one request executed per sequence number.
pub(super) fn image(sequence: u64) -> Rc<Snapshot> {
    let mut image = Snapshot::initial(1);
    image.sequence = sequence;
    image.state = 1000 + sequence;
    image.last_replies[0].number = sequence as u32;
    Rc::new(image)
}

/// Returns a proof that the snapshot is a stable checkpoint.
pub(super) fn proof(image: &Snapshot) -> CheckpointProof {
    CheckpointProof::new(image.sequence, image.digest(), &voters(&[0, 2, 3]))
}

/// Returns a STATE-REPLY with this snapshot as its stable checkpoint.
pub(super) fn state_reply_with(image: &Rc<Snapshot>) -> StateReply {
    StateReply {
        stable: (proof(image), Some(image.clone())),
        committed: Vec::new(),
        batches: Vec::new(),
        new_view: None,
    }
}

/// Delivers a STATE-REPLY together with the batches of its commit certificates.
pub(super) fn receive_state(replica: &mut Replica, mut reply: StateReply) -> Effects {
    for certificate in &reply.committed {
        reply
            .batches
            .push((certificate.label().sequence, certificate.batch().clone()));
    }
    receive(replica, 2, &Msg::StateReply(Rc::new(reply)))
}

/// Returns a prepared certificate from two backups of `view`.
pub(super) fn prepared(view: u32, sequence: u64, number: u32) -> Prepared {
    let batch = batch(number);
    let backups = if view % 4 < 2 { [2, 3] } else { [0, 1] };
    Prepared::new(label(view, sequence, &batch), batch, &voters(&backups))
}

/// Returns the VIEW-CHANGE of a replica that has prepared nothing.
pub(super) fn change(by: u16, view: u32) -> Signed<ViewChange> {
    let body = ViewChange {
        view,
        stable: CheckpointProof::default(),
        prepared: Vec::new(),
    };
    context(by, Settings::default()).sign(body)
}

pub(super) fn receive_view_change(replica: &mut Replica, change: &Signed<ViewChange>) -> Effects {
    let from = change.by().0;
    receive(replica, from, &Msg::ViewChange(change.clone()))
}

/// Returns a NEW-VIEW signed by the replica `by`.
pub(super) fn new_view(
    by: u16,
    view: u32,
    changes: &[Signed<ViewChange>],
    proposals: &[Proposal],
) -> Signed<NewView> {
    let body = NewView {
        view,
        changes: changes.to_vec(),
        proposals: proposals.to_vec(),
    };
    context(by, Settings::default()).sign(body)
}

/// Returns the NEW-VIEW for view 1, without PRE-PREPAREs.
pub(super) fn view_one() -> Signed<NewView> {
    new_view(1, 1, &[change(0, 1), change(1, 1), change(2, 1)], &[])
}

pub(super) fn receive_new_view(replica: &mut Replica, new: &Signed<NewView>) -> Effects {
    receive(replica, new.by().0, &Msg::NewView(new.clone()))
}
