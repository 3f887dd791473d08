//! The words for the story of a failure.

use quorumscope_engine::declarations::cue::{Cue, Sign};
use quorumscope_engine::text;

pub(crate) const CUES: &[Cue] = &[
    Cue::detection(
        Sign::Rule("pong-timeout"),
        "{Who} {who:waits|wait} for the leader to answer a probe.",
        "Timeout. {Who} {who:suspects|suspect} the leader, and {who:starts|start} an election.",
    ),
    Cue::detection(
        Sign::Rule("ok-timeout"),
        "{Who} {who:waits|wait} for an ok from a higher node.",
        "Timeout. No higher node has answered {who}.",
    ),
    Cue::detection(
        Sign::Rule("coordinator-timeout"),
        "{Who} {who:waits|wait} to hear of a winner.",
        "Timeout. {Who} {who:has|have} heard of no winner, and {who:starts|start} again.",
    ),
    Cue::detection(
        Sign::Rule("skip-successor"),
        "{Who} {who:waits|wait} for a missing acknowledgement.",
        "Timeout. {Who} {who:skips its|skip their} successor in the ring.",
    ),
    Cue::recovery(Sign::Stage("elected"), "{Who} {who:wins|win} the election.")
        .means(text!("new leader")),
];
