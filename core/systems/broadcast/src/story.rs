//! The words for the story of a failure.

use quorumscope_engine::declarations::cue::{Cue, Sign};

pub(crate) const CUES: &[Cue] = &[Cue::recovery(
    Sign::Rule("relay"),
    "{Who} {who:relays|relay} the message to all others.",
)];
