//! Extracts signed statements from pBFT's messages, for the auditor.
//!
//! Messages nest: a NEW-VIEW contains VIEW-CHANGEs, which contain certificates, which consist of
//! votes. Each nested part counts as a statement by the replica that signed it, so one message can
//! be evidence against replicas other than its sender.

use super::{COMMIT, NEW_VIEW, PRE_PREPARE, PREPARE, VIEW_CHANGE};
use crate::certificate::Prepared;
use crate::message::{Batch, Msg, NewView, ViewChange, digest};
use quorumscope_engine::audit::{Statement, Statements};
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Label, NodeId, Signed, Voters};
use std::any::Any;
use std::rc::Rc;

/// Adds every statement in `message` to `out`, including the nested statements.
pub(super) fn read(message: &dyn Any, out: &mut Statements<'_>) {
    let sender = out.sender();
    match message.downcast_ref() {
        Some(Msg::PrePrepare(label, batch)) => {
            name(label.digest, batch, out);
            out.add(about_slot(sender, PRE_PREPARE, *label));
        }
        Some(Msg::Prepare(label)) => out.add(about_slot(sender, PREPARE, *label)),
        Some(Msg::Commit(label)) => out.add(about_slot(sender, COMMIT, *label)),
        Some(Msg::ViewChange(change)) => view_change(change, out),
        Some(Msg::NewView(new)) => new_view(new, out),
        Some(Msg::StateReply(reply)) => {
            for certificate in &reply.committed {
                votes(COMMIT, certificate.label(), certificate.voters(), out);
            }
            reply.new_view.iter().for_each(|new| new_view(new, out));
        }
        _ => {}
    }
}

/// Records that the digest `claimed` stands for `batch`, unless the digest does not match the
/// batch.
fn name(claimed: u64, batch: &Batch, out: &mut Statements<'_>) {
    if digest(batch) == claimed {
        out.name(claimed, batch);
    }
}

/// Builds the statement that `signer` makes with a proposal or vote for `label`.
const fn about_slot(signer: NodeId, kind: u8, label: Label) -> Statement {
    Statement {
        signer,
        kind,
        view: label.view,
        sequence: label.sequence,
        value: label.digest,
        body: None,
    }
}

/// Adds one statement for each vote in a certificate.
fn votes(kind: u8, label: Label, voters: &Voters, out: &mut Statements<'_>) {
    for voter in voters.iter() {
        out.add(about_slot(voter, kind, label));
    }
}

/// Adds a VIEW-CHANGE, and the PREPAREs in its certificates.
fn view_change(change: &Signed<ViewChange>, out: &mut Statements<'_>) {
    let body = change.body();
    out.add(Statement {
        signer: change.by(),
        kind: VIEW_CHANGE,
        view: body.view,
        sequence: 0,
        value: digest_of_change(change),
        body: Some(Rc::new(body.clone())),
    });
    for certificate in &body.prepared {
        votes(PREPARE, certificate.label(), certificate.voters(), out);
    }
}

/// Adds a NEW-VIEW and the VIEW-CHANGEs inside it. Each proposal in its set O also counts as a
/// PRE-PREPARE of the new primary.
fn new_view(new: &Signed<NewView>, out: &mut Statements<'_>) {
    let body = new.body();
    let change_digests = body.changes.iter().map(digest_of_change);
    let proposals = body.proposals.iter();
    let proposal_words = proposals.flat_map(|proposal| [proposal.sequence, proposal.digest]);
    out.add(Statement {
        signer: new.by(),
        kind: NEW_VIEW,
        view: body.view,
        sequence: 0,
        value: hash(change_digests.chain(proposal_words)),
        body: Some(Rc::new(body.clone())),
    });
    for proposal in &body.proposals {
        let label = Label {
            view: body.view,
            sequence: proposal.sequence,
            digest: proposal.digest,
        };
        name(proposal.digest, &proposal.batch, out);
        out.add(about_slot(new.by(), PRE_PREPARE, label));
    }
    body.changes
        .iter()
        .for_each(|change| view_change(change, out));
}

/// Hashes the signer, view, checkpoint and prepared labels of a VIEW-CHANGE.
fn digest_of_change(change: &Signed<ViewChange>) -> u64 {
    let body = change.body();
    let head = [
        change.by().0.into(),
        body.view.into(),
        body.stable.sequence(),
    ];
    let labels = body.prepared.iter().map(Prepared::label);
    let prepared = labels.flat_map(|label| [label.view.into(), label.sequence, label.digest]);
    hash(head.into_iter().chain(prepared))
}

fn hash(words: impl Iterator<Item = u64>) -> u64 {
    words.fold(1, |hash, word| mix(mix(hash) ^ word))
}
