//! The words for the story of a failure.

use crate::outcome::unheard_commander;
use quorumscope_engine::declarations::cue::{Cue, Sign};

pub(crate) const CUES: &[Cue] = &[
    Cue::missing(
        unheard_commander,
        "No order from {node} reaches {who}, which counts as RETREAT.",
    ),
    Cue::detection(
        Sign::Rule("late"),
        "",
        "{Who} {who:ignores|ignore} a message that comes after its round.",
    ),
    Cue::detection(
        Sign::Rule("expose"),
        "",
        "{Who} {who:holds|hold} two conflicting orders with the commander's signature.",
    ),
];
