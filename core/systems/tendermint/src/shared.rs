//! Gives Tendermint's own wording for events and inputs that all systems share, such as a client's
//! retry or a change of leader.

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
        Cue::recovery("{Who} takes over as the proposer of round {round}[ of height {height}].")
            .means(text!("new proposer")),
    ),
    shared::inputs(&["request_bytes"]).needs(LIMITED_BANDWIDTH),
];
