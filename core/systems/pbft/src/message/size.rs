//! The sizes of messages. Every message is signed, and a certificate carries no requests.

use super::{Msg, NewView, StateReply, ViewChange};
use quorumscope_engine::model::protocol::{Label, Voters};
use quorumscope_engine::model::sizes::{DIGEST, RECORD, SIGNATURE, SIGNED, Sizes};

pub(super) fn in_bytes(msg: &Msg, sizes: &Sizes) -> u64 {
    match msg {
        Msg::Request(_) | Msg::Read(_) | Msg::Relay(_) => SIGNED + sizes.requests(1),
        Msg::PrePrepare(_, batch) => SIGNED + sizes.requests(batch.len()),
        Msg::ViewChange(it) => view_change(it.body(), sizes),
        Msg::NewView(it) => new_view(it.body(), sizes),
        Msg::StateReply(it) => state_reply(it, sizes),
        Msg::StateRequest(it) | Msg::Status(it) => {
            SIGNED + DIGEST * (it.batches.held.len() + it.batches.missing.len()) as u64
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

/// The VIEW-CHANGEs mostly hold the same PREPAREs, so each signature is encoded once.
fn new_view(view: &NewView, sizes: &Sizes) -> u64 {
    let mut size = SIGNED * (1 + view.proposals.len() + view.changes.len()) as u64;
    let mut votes: Vec<(Label, Voters)> = Vec::new();
    for change in &view.changes {
        size += sizes.certificate(change.body().stable.voters());
        for prepared in &change.body().prepared {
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
        .map_or(0, |it| new_view(it.body(), sizes))
}
