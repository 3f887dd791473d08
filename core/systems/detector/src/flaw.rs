//! Deliberate bugs of the failure detectors, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A heartbeat counts although a newer one has arrived.
pub const OLD_BEATS: &str = "old-beats";
/// SWIM suspects a node without indirect probes.
pub const ASKS_NOBODY: &str = "asks-nobody";
/// An ack from an earlier protocol period counts for the current one.
pub const OLD_ACKS: &str = "old-acks";
/// A suspected node refutes the suspicion without raising its incarnation number.
pub const OLD_INCARNATION: &str = "old-incarnation";
/// Timeouts are measured on the wall clock, which can be set.
pub const WALL_CLOCK: &str = "wall-clock";
/// A peer is never suspected before its second heartbeat.
pub const FIRST_GAP: &str = "first-gap";
/// Phi accrual has no minimum standard deviation.
pub const NO_DEVIATION: &str = "no-deviation";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    OLD_BEATS,
    ASKS_NOBODY,
    OLD_ACKS,
    OLD_INCARNATION,
    WALL_CLOCK,
    FIRST_GAP,
    NO_DEVIATION,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The scenario setting `broken`, which selects one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
