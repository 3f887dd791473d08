//! What this system says of the events and inputs that all systems share.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::NEW_LEADER
        .cue(Cue::recovery("{Who} takes over as the primary.").means(text!("new primary"))),
    shared::absence(0).cue(Cue::masked(
        "Nobody waits for {who}: enough other replicas answer.",
    )),
];
