//! Deliberate bugs of clock synchronization, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A clock that is ahead is stepped back instead of slewed.
pub const STEPS_BACK: &str = "steps-back";
/// NTP takes the round-trip delay for the clock's offset.
pub const TAKES_DELAY: &str = "takes-delay";
/// The Berkeley coordinator sends its own adjustment to every node.
pub const SAME_FOR_ALL: &str = "same-for-all";

/// The names of all these bugs.
pub const ALL: &[&str] = &[STEPS_BACK, TAKES_DELAY, SAME_FOR_ALL];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The scenario setting `broken`, which selects one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
