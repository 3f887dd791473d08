//! The named rules of the failure detectors, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/detector.md`.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::View;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

const DETECTORS: &str =
    "Chandra & Toueg, Unreliable failure detectors for reliable distributed systems, JACM 1996";
const SWIM: &str = "Das, Gupta & Motivala, SWIM: scalable weakly-consistent infection-style process group membership protocol, DSN 2002";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const MISTAKE: &Rule = Rule::new(text!("mistake"), View)
        .description(
            "{Who} {who:receives|receive} a heartbeat from a suspected node and \
             {who:withdraws|withdraw} the suspicion.",
        )
        .source(DETECTORS)
        .narrated(true)
        .term("Withdrawn suspicion")
        .caption(text!(
            "Heartbeat: {who} {who:withdraws|withdraw} a suspicion."
        ));

    pub(crate) const DENIES: &Rule = Rule::new(text!("denies"), View)
        .description(
            "{Who} {who:learns that it is|learn that they are} suspected, and {who:refutes|refute} \
             this with a higher incarnation number (unlike in SWIM, a suspect is never declared \
             failed).",
        )
        .source(SWIM)
        .narrated(true)
        .term("Refutation");

    pub(crate) const SECOND_OPINION: &Rule = Rule::new(text!("second-opinion"), View)
        .description(
            "{Who} {who:gets|get} no ack in time and {who:asks|ask} other nodes to probe \
             indirectly (here the next in a ring, in SWIM random ones).",
        )
        .source(SWIM)
        .narrated(true)
        .term("Indirect probing")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the answer to a ping.",
            "Timeout. {Who} {who:asks|ask} other nodes to probe.",
        ));
);
