//! Gives Raft's own wording for events that all systems share, such as a change of leader.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    // Applying an entry is not narrated, because the reply to the client already shows it.
    shared::APPLIED.untold(),
    shared::NEW_LEADER.cue(
        Cue::recovery("{Who} wins the election, and leads term {round}.")
            .means(text!("new leader")),
    ),
];
