//! Deliberate bugs of clock synchronization, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// NTP takes the round-trip delay for the clock's offset.
pub const TAKES_DELAY: &str = "takes-delay";
/// The Berkeley coordinator sends its own adjustment to every node.
pub const SAME_FOR_ALL: &str = "same-for-all";

/// The names of all these bugs.
pub const ALL: &[&str] = &[STEPS_BACK, TAKES_DELAY, SAME_FOR_ALL];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A clock that is ahead is stepped back instead of slewed.
    pub const STEPS_BACK: RemovableRule = RemovableRule::new("steps-back", properties::MONOTONIC)
        .term("Clock slewing")
        .counterexample(include_str!("../counterexamples/steps-back.json"))
        .title("Step back a clock that is ahead")
        .rule("A clock that is ahead is slowed down until it is on time, and never set back.")
        .omission(
            "{Who} finds that its clock is {ahead} ahead, and sets it back instead of slowing it \
             down.",
        )
        .source("Coulouris et al., Distributed Systems: Concepts and Design, 5th edition, §14.3")
        .hint("Set a node's clock ahead, and wait for its next synchronization.")
        .needs(&[settings::MODE.is(&["cristian", "ntp", "berkeley"])])
        .needs(&[settings::SLEW.is_on()]);
);
