//! What this system says of the events and inputs that all systems share.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    // The reply tells this.
    shared::APPLIED.untold(),
    shared::NEW_LEADER.cue(
        Cue::recovery("{Who} wins the election, and leads term {round}.")
            .means(text!("new leader")),
    ),
];
