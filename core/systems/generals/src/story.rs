//! The words for the story of a failure.

use quorumscope_engine::declarations::cue::{Cue, Sign};
use quorumscope_engine::text;

pub(crate) const CUES: &[Cue] = &[
    Cue::detection(
        Sign::Rule("late"),
        "",
        "{Who} {who:ignores|ignore} a message that comes after its round.",
    )
    .means(text!("counted as missing")),
    Cue::detection(
        Sign::Rule("expose"),
        "",
        "{Who} {who:holds|hold} two conflicting orders with the commander's signature.",
    )
    .means(text!("exposed")),
];
