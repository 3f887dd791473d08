//! Gives pBFT's own wording for events and inputs that all systems share, such as a change of
//! leader.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::needs::LIMITED_BANDWIDTH;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::NEW_LEADER.cue(
        Cue::recovery(
            "{Who} takes over as the primary of view {round}: it sends NEW-VIEW, with a quorum of \
             VIEW-CHANGEs.",
        )
        .means(text!("new primary")),
    ),
    shared::inputs(&["request_bytes"]).needs(LIMITED_BANDWIDTH),
];
