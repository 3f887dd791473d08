//! The words for the story of a failure.

use quorumscope_engine::declarations::cue::{Cue, Sign};

pub(crate) const CUES: &[Cue] = &[
    Cue::recovery(
        Sign::Stage("reorganized"),
        "{Who} {who:switches|switch} to the longest chain.",
    ),
    Cue::recovery(
        Sign::Rule("fetch-ancestor"),
        "{Who} {who:lacks|lack} a block's parent, and {who:asks|ask} for it.",
    ),
];
