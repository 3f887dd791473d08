//! How a Byzantine replica falsifies pBFT's messages without forging a signature.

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

/// The messages that a Byzantine replica sends instead of `msg`.
pub(crate) fn lie(liar: &Replica, name: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
    let other = match name {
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
    vec![other.unwrap_or_else(|| msg.clone())]
}

/// The messages that a Byzantine client sends instead of `msg`.
pub(crate) fn client_lie(liar: &Client, name: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
    let other = match name {
        "unverifiable" => altered(msg, |op| op.unverified_by = bits as u16),
        _ => another_request(liar, name, msg),
    };
    vec![other.unwrap_or_else(|| msg.clone())]
}

/// Another request under the same timestamp that a client could sign.
pub(crate) fn another_request(liar: &Client, choice: &str, msg: &Msg) -> Option<Msg> {
    match choice {
        "other-request" => altered(msg, |op| op.variant = 1),
        "unverifiable" => altered(msg, |op| {
            op.unverified_by = half_mask(liar.replicas()) as u16;
        }),
        _ => None,
    }
}

/// A copy of a request message with `change` applied to its operation.
fn altered(msg: &Msg, change: impl Fn(&mut Op)) -> Option<Msg> {
    let mut altered = msg.clone();
    match &mut altered {
        Msg::Request(op) | Msg::Read(op) => change(op),
        _ => return None,
    }
    Some(altered)
}

/// A bit mask of half of the replicas, from replica 1 up to at most replica 15.
pub(crate) const fn half_mask(replicas: u32) -> u64 {
    let count = if replicas < 30 { replicas / 2 } else { 15 };
    ((1 << count) - 1) << 1
}

/// A message and a contradiction of it, in either order.
fn with_conflicting(msg: &Msg, other: Option<Msg>, other_first: bool) -> Vec<Msg> {
    let mut both: Vec<Msg> = std::iter::once(msg.clone()).chain(other).collect();
    if other_first {
        both.reverse();
    }
    both
}

/// Another message that this replica could sign in place of `msg`.
pub(crate) fn alternative(liar: &Replica, choice: &str, msg: &Msg) -> Option<Msg> {
    match (choice, msg) {
        ("null-proposal", Msg::PrePrepare(label, batch)) if !batch.is_empty() => {
            Some(Msg::PrePrepare(null_at(*label), Rc::new([])))
        }
        ("other-request", Msg::PrePrepare(label, batch)) => {
            let other = liar.pending.iter().find(|op| !batch.contains(op))?;
            let batch: Batch = Rc::new([*other]);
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
        ("empty-view", Msg::NewView(new)) => Some(Msg::NewView(
            liar.context.sign(with_null_requests(new.body())),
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

/// Reports a wrong checkpoint digest, and withholds every proof of the correct one.
fn deny_checkpoint(liar: &Replica, msg: &Msg) -> Option<Msg> {
    match msg {
        Msg::Checkpoint { .. } => alternative(liar, "other-state", msg),
        Msg::StateReply(_) => alternative(liar, "old-state", msg),
        Msg::ViewChange(change) => {
            let mut body = change.body().clone();
            body.stable = CheckpointProof::default();
            let within = |one: &Prepared| one.label().sequence <= liar.context.settings.window;
            body.prepared.retain(within);
            Some(Msg::ViewChange(liar.context.sign(body)))
        }
        // Withhold NEW-VIEW, because its VIEW-CHANGEs would reveal the checkpoint proof.
        Msg::NewView(_) if liar.log.low_watermark() > 0 => None,
        _ => Some(msg.clone()),
    }
}

/// The VIEW-CHANGE with a certificate for a null request in place of its last one. The liar can
/// sign only its own vote. `None` if that is enough: the certificate would forge the PRE-PREPARE.
fn false_prepared(liar: &Replica, change: &ViewChange) -> Option<Msg> {
    let mut change = change.clone();
    let last = change.prepared.pop().map(|it| it.label().sequence);
    let label = Label {
        view: change.view.saturating_sub(1),
        sequence: last.unwrap_or(change.stable.sequence() + 1),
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

/// The same VIEW-CHANGE for a later view.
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

/// The same PRE-PREPARE at a higher sequence number, which leaves a gap.
fn far_number(msg: &Msg, ahead: u64) -> Option<Msg> {
    let Msg::PrePrepare(label, batch) = msg else {
        return None;
    };
    let sequence = label.sequence.saturating_add(ahead);
    Some(Msg::PrePrepare(Label { sequence, ..*label }, batch.clone()))
}

/// The reply with a valid proof but a wrong snapshot; `None` if it has no snapshot.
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

/// A STATE-REPLY with the initial state and no certificates.
fn initial_state(liar: &Replica) -> StateReply {
    let snapshot = Snapshot::initial(liar.service.last_replies.len());
    StateReply {
        stable: (CheckpointProof::default(), Some(Rc::new(snapshot))),
        committed: Vec::new(),
        batches: Vec::new(),
        new_view: None,
    }
}

/// The same vote for another digest.
const fn vote_for_other(msg: &Msg, bits: u64) -> Option<Msg> {
    match msg {
        Msg::Prepare(label) => Some(Msg::Prepare(other(*label, bits))),
        Msg::Commit(label) => Some(Msg::Commit(other(*label, bits))),
        _ => None,
    }
}

/// The null request at the same view and sequence number.
const fn null_at(label: Label) -> Label {
    Label {
        digest: NULL,
        ..label
    }
}

/// Another digest at the same view and sequence number.
const fn other(label: Label, bits: u64) -> Label {
    Label {
        digest: label.digest ^ (bits | 1),
        ..label
    }
}

/// The NEW-VIEW with each of its PRE-PREPAREs changed to the null request.
fn with_null_requests(new: &NewView) -> NewView {
    let empty = |proposal: &Proposal| Proposal::null(proposal.sequence);
    NewView {
        view: new.view,
        changes: new.changes.clone(),
        proposals: new.proposals.iter().map(empty).collect(),
    }
}

/// The behaviour `two-faced` runs a second copy (twin) of a replica. As primary, the twin first
/// proposes a null request, so the two copies conflict at every later sequence number of the view.
/// With `split_clients`, the copies conflict without it: each proposes its own clients' requests.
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
