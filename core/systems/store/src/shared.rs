//! Adapts the engine's shared events to the key-value store.
//!
//! A change of leader and an absent node occur in many systems, so the engine defines those events.
//! This module gives them sentences about primaries and replicas.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

/// The store's wording of the shared events. A cue is the sentence that tells an event in the story
/// of a failure.
pub(crate) const WORDING: &[Wording] = &[
    shared::NEW_LEADER
        .cue(Cue::recovery("{Who} takes over as the primary.").means(text!("new primary"))),
    // Role 0 is the replica. The absence of a replica is masked if enough others answer.
    shared::absence(0).cue(Cue::masked(
        "Nobody waits for {who}: enough other replicas answer.",
    )),
];
