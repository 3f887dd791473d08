//! Builds the false messages of Byzantine replicas and clients.
//!
//! A traitor runs the same code as a correct node. The engine passes its outgoing messages through
//! this module, which replaces them according to the traitor's behaviour. The protocol's own code
//! therefore needs no Byzantine branch.
//!
//! `alternative` makes one named change to a message, and `lie` maps each scripted behaviour to
//! such changes. No lie forges a signature: a traitor can sign only in its own name.

use super::Replica;
use super::checkpoint::Snapshot;
use crate::certificate::{CheckpointProof, Prepared};
use crate::client::Client;
use crate::message::{Batch, Msg, NULL, NewView, Proposal, StateReply, ViewChange};
use crate::{Pbft, message};
use quorumscope_bft::service::wrong_result;
use quorumscope_bft::spec::OLD_VALUE;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Input, Label, Op, Out, Voters};
use std::rc::Rc;

/// Returns the messages that a Byzantine replica sends instead of `msg`. `name` selects the lie,
/// and `bits` is its parameter, such as the bits to flip in a digest. A message that the lie does
/// not concern is sent unchanged.
pub(crate) fn lie(liar: &Replica, name: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
    let replacement = match name {
        "lying-new-view" => alternative(liar, "empty-view", msg),
        "corrupt-reply" => alternative(liar, "false-result", msg),
        "lying-checkpoint" => return deny_checkpoint(liar, msg).into_iter().collect(),
        "far-view" => far_view(liar, msg, bits),
        "far-number" => far_number(msg, bits),
        "wrong-state" | "old-state" | "hidden-prepared" | OLD_VALUE => alternative(liar, name, msg),
        "double-vote" => return with_conflicting(msg, vote_for_other(msg, bits), false),
        "equivocate" => {
            return with_conflicting(msg, alternative(liar, "null-proposal", msg), bits & 1 == 1);
        }
        _ => None,
    };
    vec![replacement.unwrap_or_else(|| msg.clone())]
}

/// Returns the messages that a Byzantine client sends instead of `msg`.
pub(crate) fn client_lie(liar: &Client, name: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
    let replacement = match name {
        "unverifiable" => altered(msg, |op| op.unverified_by = bits as u16),
        _ => another_request(liar, name, msg),
    };
    vec![replacement.unwrap_or_else(|| msg.clone())]
}

/// Returns a different request that the client could sign with the same timestamp, or `None` if
/// `choice` does not apply.
pub(crate) fn another_request(liar: &Client, choice: &str, msg: &Msg) -> Option<Msg> {
    match choice {
        "other-request" => altered(msg, |op| op.variant = 1),
        "unverifiable" => altered(msg, |op| {
            op.unverified_by = half_mask(liar.replicas()) as u16;
        }),
        _ => None,
    }
}

/// Returns a copy of a request message with `change` applied to its operation, or `None` for any
/// other message.
fn altered(msg: &Msg, change: impl Fn(&mut Op)) -> Option<Msg> {
    let mut altered = msg.clone();
    match &mut altered {
        Msg::Request(op) | Msg::Read(op) => change(op),
        _ => return None,
    }
    Some(altered)
}

/// Returns a bit mask that selects half of the replicas, from replica 1 up to at most replica 15.
pub(crate) const fn half_mask(replicas: u32) -> u64 {
    let count = if replicas < 30 { replicas / 2 } else { 15 };
    ((1 << count) - 1) << 1
}

/// Returns `msg` together with the message that contradicts it, in the order that `other_first`
/// selects.
fn with_conflicting(msg: &Msg, other: Option<Msg>, other_first: bool) -> Vec<Msg> {
    let mut messages: Vec<Msg> = std::iter::once(msg.clone()).chain(other).collect();
    if other_first {
        messages.reverse();
    }
    messages
}

/// Returns another message that this replica could sign in place of `msg`, or `None` if `choice`
/// does not apply to the message.
pub(crate) fn alternative(liar: &Replica, choice: &str, msg: &Msg) -> Option<Msg> {
    match (choice, msg) {
        ("null-proposal", Msg::PrePrepare(label, batch)) if !batch.is_empty() => {
            Some(Msg::PrePrepare(null_at(*label), Rc::new([])))
        }
        ("other-request", Msg::PrePrepare(label, batch)) => {
            let other_request = liar.pending.iter().find(|op| !batch.contains(op))?;
            let batch: Batch = Rc::new([*other_request]);
            let label = Label {
                digest: message::digest(&batch),
                ..*label
            };
            Some(Msg::PrePrepare(label, batch))
        }
        ("extra-vote", Msg::PrePrepare(label, _) | Msg::Prepare(label))
            if !liar.context.settings.without_commit =>
        {
            Some(Msg::Commit(*label))
        }
        ("other-digest", _) => vote_for_other(msg, 0),
        (
            "false-result" | OLD_VALUE,
            Msg::Reply {
                view,
                op,
                result,
                tentative,
            },
        ) => Some(Msg::Reply {
            view: *view,
            op: *op,
            result: wrong_result(&liar.service, choice, *op, *result)?,
            tentative: *tentative,
        }),
        ("empty-view", Msg::NewView(new_view)) => Some(Msg::NewView(
            liar.context.sign(with_null_requests(new_view.body())),
        )),
        ("other-state", Msg::Checkpoint { sequence, digest }) => Some(Msg::Checkpoint {
            sequence: *sequence,
            digest: mix(*digest),
        }),
        ("wrong-state", Msg::StateReply(reply)) => {
            Some(Msg::StateReply(Rc::new(corrupt_state(reply)?)))
        }
        ("old-state", Msg::StateReply(_)) => Some(Msg::StateReply(Rc::new(initial_state(liar)))),
        ("hidden-prepared", Msg::ViewChange(change)) if !change.body().prepared.is_empty() => {
            Some(Msg::ViewChange(liar.context.sign(ViewChange {
                prepared: Vec::new(),
                ..change.body().clone()
            })))
        }
        ("false-prepared", Msg::ViewChange(change)) => false_prepared(liar, change.body()),
        ("next-number", _) => far_number(msg, 1),
        ("far-view", _) => far_view(liar, msg, FAR_AHEAD),
        ("far-number", _) => far_number(msg, FAR_AHEAD),
        _ => None,
    }
}

/// Falsifies a message so that it reports a wrong checkpoint digest, or omits the proof of the
/// correct digest. Returns `None` if the message must be withheld.
fn deny_checkpoint(liar: &Replica, msg: &Msg) -> Option<Msg> {
    match msg {
        Msg::Checkpoint { .. } => alternative(liar, "other-state", msg),
        Msg::StateReply(_) => alternative(liar, "old-state", msg),
        Msg::ViewChange(change) => {
            let mut body = change.body().clone();
            body.stable = CheckpointProof::default();
            // The VIEW-CHANGE now claims the initial checkpoint, so it is valid only with
            // certificates from the first window.
            let is_in_first_window = |certificate: &Prepared| {
                certificate.label().sequence <= liar.context.settings.window
            };
            body.prepared.retain(is_in_first_window);
            Some(Msg::ViewChange(liar.context.sign(body)))
        }
        // Withhold NEW-VIEW, because its VIEW-CHANGEs would reveal the checkpoint proof.
        Msg::NewView(_) if liar.log.low_watermark() > 0 => None,
        _ => Some(msg.clone()),
    }
}

/// Returns the VIEW-CHANGE with its last certificate replaced by a false certificate for the null
/// request.
///
/// The liar can sign only its own vote. Returns `None` if that one vote would be enough, because
/// the certificate would then forge the primary's PRE-PREPARE.
fn false_prepared(liar: &Replica, change: &ViewChange) -> Option<Msg> {
    let mut change = change.clone();
    let replaced_sequence = change
        .prepared
        .pop()
        .map(|certificate| certificate.label().sequence);
    let label = Label {
        view: change.view.saturating_sub(1),
        sequence: replaced_sequence.unwrap_or(change.stable.sequence() + 1),
        digest: NULL,
    };
    let mut voters = Voters::default();
    voters.insert(liar.context.sender());
    let claimed = Prepared::new(label, Rc::new([]), &voters);
    let lacks_votes = claimed.lacks_votes(liar.context.quorums);
    change.prepared.push(claimed);
    lacks_votes.then(|| Msg::ViewChange(liar.context.sign(change)))
}

/// How much the Byzantine choices `far-view` and `far-number` add to a view or sequence number.
const FAR_AHEAD: u64 = 1000;

/// Returns the same VIEW-CHANGE for a view that is `ahead` views later.
fn far_view(liar: &Replica, msg: &Msg, ahead: u64) -> Option<Msg> {
    let Msg::ViewChange(change) = msg else {
        return None;
    };
    let ahead = u32::try_from(ahead).unwrap_or(u32::MAX);
    Some(Msg::ViewChange(liar.context.sign(ViewChange {
        view: change.body().view.saturating_add(ahead),
        ..change.body().clone()
    })))
}

/// Returns the same PRE-PREPARE at a higher sequence number, which leaves a gap.
fn far_number(msg: &Msg, ahead: u64) -> Option<Msg> {
    let Msg::PrePrepare(label, batch) = msg else {
        return None;
    };
    let sequence = label.sequence.saturating_add(ahead);
    Some(Msg::PrePrepare(Label { sequence, ..*label }, batch.clone()))
}

/// Returns the reply with its valid proof but a wrong snapshot, or `None` if the reply has no
/// snapshot.
fn corrupt_state(reply: &StateReply) -> Option<StateReply> {
    let (proof, snapshot) = &reply.stable;
    let snapshot = Snapshot {
        state: mix(snapshot.as_ref()?.state),
        ..Snapshot::clone(snapshot.as_ref()?)
    };
    Some(StateReply {
        stable: (proof.clone(), Some(Rc::new(snapshot))),
        ..reply.clone()
    })
}

/// Returns a STATE-REPLY with the initial state and no certificates.
fn initial_state(liar: &Replica) -> StateReply {
    let snapshot = Snapshot::initial(liar.service.last_replies.len());
    StateReply {
        stable: (CheckpointProof::default(), Some(Rc::new(snapshot))),
        committed: Vec::new(),
        batches: Vec::new(),
        new_view: None,
    }
}

/// Returns the same vote for another digest, or `None` if the message is no vote.
const fn vote_for_other(msg: &Msg, bits: u64) -> Option<Msg> {
    match msg {
        Msg::Prepare(label) => Some(Msg::Prepare(other(*label, bits))),
        Msg::Commit(label) => Some(Msg::Commit(other(*label, bits))),
        _ => None,
    }
}

/// Returns the label of the null request at the same view and sequence number.
const fn null_at(label: Label) -> Label {
    Label {
        digest: NULL,
        ..label
    }
}

/// Returns the label with a different digest. The lowest bit is always flipped, so the digest
/// changes even if `bits` is 0.
const fn other(label: Label, bits: u64) -> Label {
    Label {
        digest: label.digest ^ (bits | 1),
        ..label
    }
}

/// Returns the NEW-VIEW with each of its PRE-PREPAREs changed to the null request.
fn with_null_requests(new_view: &NewView) -> NewView {
    let to_null = |proposal: &Proposal| Proposal::null(proposal.sequence);
    NewView {
        view: new_view.view,
        changes: new_view.changes.clone(),
        proposals: new_view.proposals.iter().map(to_null).collect(),
    }
}

/// Makes the second copy (*twin*) of a two-faced primary contradict the first copy.
///
/// The twin proposes a null request before its first real request, so the two copies conflict at
/// every later sequence number of the view. With `split_clients` this is unnecessary, because each
/// copy proposes the requests of different clients.
pub(crate) fn equivocate_as_twin(
    replica: &mut Replica,
    input: &Input<'_, Pbft>,
    out: &mut Out<Pbft>,
) {
    // The original copy has already reported the rollback.
    if matches!(input, Input::Start) {
        replica.rolled_back_to = None;
    }
    let is_request = matches!(
        input,
        Input::Message {
            msg: Msg::Request(_) | Msg::Relay(_),
            ..
        }
    );
    let can_propose = !replica.splits_clients
        && replica.active
        && replica.is_primary()
        && replica.next_sequence <= replica.log.high_watermark();
    if is_request && can_propose && replica.equivocated_view != Some(replica.view) {
        replica.equivocated_view = Some(replica.view);
        replica.propose(Rc::new([]), out);
    }
}

#[cfg(test)]
mod tests;
