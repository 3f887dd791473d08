//! The sizes of messages. Every message is signed, and a certificate carries its requests.

use super::{Msg, NewView, StateReply, ViewChange};
use quorumscope_engine::model::sizes::{RECORD, SIGNED, Sizes};

pub(super) fn of(msg: &Msg, sizes: &Sizes) -> u64 {
    match msg {
        Msg::Request(_) | Msg::Read(_) | Msg::Relay(_) => SIGNED + sizes.requests(1),
        Msg::PrePrepare(_, batch) => SIGNED + sizes.requests(batch.len()),
        Msg::ViewChange(it) => view_change(it.body(), sizes),
        Msg::NewView(it) => new_view(it.body(), sizes),
        Msg::StateReply(it) => state_reply(it, sizes),
        _ => SIGNED,
    }
}

fn view_change(change: &ViewChange, sizes: &Sizes) -> u64 {
    let mut size = SIGNED + sizes.certificate(change.stable.voters());
    for prepared in &change.prepared {
        size += sizes.certificate(prepared.voters()) + sizes.requests(prepared.batch().len());
    }
    size
}

/// The requests of the proposals are already in the VIEW-CHANGEs.
fn new_view(view: &NewView, sizes: &Sizes) -> u64 {
    let changes = view.changes.iter().map(|it| view_change(it.body(), sizes));
    SIGNED * (1 + view.proposals.len() as u64) + changes.sum::<u64>()
}

fn state_reply(reply: &StateReply, sizes: &Sizes) -> u64 {
    let (proof, snapshot) = &reply.stable;
    let mut size = SIGNED + sizes.certificate(proof.voters());
    size += snapshot
        .as_ref()
        .map_or(0, |it| RECORD * it.records.len() as u64);
    for committed in &reply.committed {
        size += sizes.certificate(committed.voters()) + sizes.requests(committed.batch().len());
    }
    size + reply
        .new_view
        .as_ref()
        .map_or(0, |it| new_view(it.body(), sizes))
}
