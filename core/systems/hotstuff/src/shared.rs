//! Adapts the engine's shared events and inputs to HotStuff.
//!
//! A client's retry and a change of leader occur in many systems, so the engine defines those
//! events. This module gives them HotStuff's sentences, and notes that the size of a request
//! matters only if bandwidth is limited.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::needs::LIMITED_BANDWIDTH;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

/// HotStuff's wording of the shared events. A cue is the sentence that tells an event in the story
/// of a failure.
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
