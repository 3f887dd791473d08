//! The words for the story of a failure.

use quorumscope_engine::declarations::cue::{Cue, Sign};

pub(crate) const CUES: &[Cue] = &[Cue::detection(
    Sign::Rule("retry"),
    "{Who} {who:has|have} no quorum of answers yet, and {who:its timer is|their timers are} running.",
    "Timeout. {Who} {who:tries|try} again with a higher ballot.",
)];
