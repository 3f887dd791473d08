//! What this system says of the events and inputs that all systems share.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::needs::LIMITED_BANDWIDTH;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::RETRY.cue(
        Cue::detection(
            "{Who} {who:has|have} no reply yet.",
            "Timeout. {Who} {who:sends its|send their} request again.",
        )
        .needing_equal_replies()
        .minor(),
    ),
    shared::NEW_LEADER.cue(
        Cue::recovery("{Who} takes over as the leader of view {round}.").means(text!("new leader")),
    ),
    shared::inputs(&["request_bytes"]).needs(LIMITED_BANDWIDTH),
];
