//! Estimates how many bytes each pBFT message would take on a real network.
//!
//! Every message counts as signed. A certificate counts only its votes, because it refers to
//! requests by their digest and does not carry them.

use super::{Msg, NewView, StateReply, ViewChange};
use quorumscope_engine::model::protocol::{Label, Voters};
use quorumscope_engine::model::sizes::{DIGEST, RECORD, SIGNATURE, SIGNED, Sizes};

/// Returns the size of a message in bytes.
pub(super) fn in_bytes(msg: &Msg, sizes: &Sizes) -> u64 {
    match msg {
        Msg::Request(_) | Msg::Read(_) | Msg::Relay(_) => SIGNED + sizes.requests(1),
        Msg::PrePrepare(_, batch) => SIGNED + sizes.requests(batch.len()),
        Msg::ViewChange(change) => view_change(change.body(), sizes),
        Msg::NewView(signed) => new_view(signed.body(), sizes),
        Msg::StateReply(reply) => state_reply(reply, sizes),
        Msg::StateRequest(progress) | Msg::Status(progress) => {
            SIGNED + DIGEST * (progress.batches.held.len() + progress.batches.missing.len()) as u64
        }
        _ => SIGNED,
    }
}

fn view_change(change: &ViewChange, sizes: &Sizes) -> u64 {
    let mut size = SIGNED + sizes.certificate(change.stable.voters());
    for prepared in &change.prepared {
        size += sizes.certificate(prepared.voters());
    }
    size
}

/// Returns the size of a NEW-VIEW. The VIEW-CHANGEs inside it mostly hold the same PREPAREs, so
/// each distinct signature is counted only once.
fn new_view(view: &NewView, sizes: &Sizes) -> u64 {
    let mut size = SIGNED * (1 + view.proposals.len() + view.changes.len()) as u64;
    let mut votes: Vec<(Label, Voters)> = Vec::new();
    for change in &view.changes {
        size += sizes.certificate(change.body().stable.voters());
        for prepared in &change.body().prepared {
            // Count the certificate without its signatures here. They are added at the end.
            size += sizes.certificate(&Voters::default());
            match votes.iter_mut().find(|vote| vote.0 == prepared.label()) {
                Some((_, voters)) => voters.merge(prepared.voters()),
                None => votes.push((prepared.label(), prepared.voters().clone())),
            }
        }
    }
    size + SIGNATURE
        * votes
            .iter()
            .map(|vote| u64::from(vote.1.count()))
            .sum::<u64>()
}

/// Returns the size of a STATE-REPLY, including any snapshot, batches and NEW-VIEW in it.
fn state_reply(reply: &StateReply, sizes: &Sizes) -> u64 {
    let (proof, snapshot) = &reply.stable;
    let mut size = SIGNED + sizes.certificate(proof.voters());
    size += snapshot.as_ref().map_or(0, |snapshot| {
        RECORD * (snapshot.last_replies.len() + snapshot.store.key_count()) as u64
    });
    for committed in &reply.committed {
        size += sizes.certificate(committed.voters());
    }
    for (_, batch) in &reply.batches {
        size += sizes.requests(batch.len());
    }
    size + reply
        .new_view
        .as_ref()
        .map_or(0, |signed| new_view(signed.body(), sizes))
}
