//! The named rules of clock synchronization, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.

use quorumscope_engine::model::protocol::About::View;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

const MONOTONIC: &str = super::spec::MONOTONIC_SOURCE;

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const SLEW: &Rule = Rule::new(text!("slew"), View)
        .description(
            "{Who} {who:is|are} ahead and {who:slews its clock|slew their clocks} instead of \
             stepping back (real NTP would step an offset above 125 ms).",
        )
        .source(MONOTONIC)
        .narrated(true)
        .term("Clock slewing");
);
