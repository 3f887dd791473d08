//! The words for the story of a failure.

use quorumscope_engine::declarations::cue::{Cue, Sign};
use quorumscope_engine::text;

pub(crate) const CUES: &[Cue] = &[
    Cue::detection(
        Sign::Rule("ask-all"),
        "{Who} {who:has|have} no reply yet, and {who:its timer is|their timers are} running.",
        "Timeout. {Who} {who:sends its|send their} request to all replicas.",
    ),
    Cue::detection(
        Sign::Rule("suspect"),
        "{Who} {who:waits|wait} for the request to execute, and {who:its timer is|their timers are} running.",
        "Timeout. {Who} {who:suspects|suspect} the primary, and {who:calls|call} for a view change.",
    ),
    Cue::detection(
        Sign::Rule("outwaited"),
        "{Who} {who:waits|wait} for the next primary's NEW-VIEW.",
        "Timeout. {Who} {who:gives|give} up on the next primary too.",
    ),
    Cue::recovery(
        Sign::Leader,
        "{Who} takes over as the primary of view {round}.",
    )
    .means(text!("new primary")),
    Cue::recovery(
        Sign::Rule("supply"),
        "{Who} {who:sends|send} another replica what it has missed.",
    )
    .minor(),
    Cue::recovery(
        Sign::Rule("transferred"),
        "{Who} {who:gets|get} the state of a checkpoint: a state transfer.",
    ),
];
