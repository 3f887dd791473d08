//! Deliberate bugs of Hadoop, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// Reduce tasks run while one map task is unfinished.
pub const REDUCES_EARLY: &str = "reduces-early";
/// The completed map tasks of a dead DataNode are not re-executed.
pub const KEEPS_LOST_MAPS: &str = "keeps-lost-maps";
/// A DataNode that restarts before it is declared dead is assumed to keep its tasks.
pub const MISSES_BLINKS: &str = "misses-blinks";
/// Every attempt of a task is committed.
pub const COUNTS_BOTH: &str = "counts-both";
/// Map and reduce tasks share slots, so waiting reduce tasks can starve map tasks.
pub const ONE_KIND_OF_SLOT: &str = "one-kind-of-slot";
/// Lost commands and reports are not recovered from heartbeats or timeouts.
pub const WAITS_FOR_EVER: &str = "waits-for-ever";
/// A DataNode waits without a timeout for the rest of its pipeline.
pub const PATIENT_PIPELINE: &str = "patient-pipeline";
/// A restarted NameNode re-replicates blocks while it is still in safe mode.
pub const MENDS_AT_ONCE: &str = "mends-at-once";
/// A restarted NameNode trusts the replica locations that it knew before.
pub const PLACES_ON_DISK: &str = "places-on-disk";
/// All replicas of a block are placed in one rack.
pub const ONE_RACK: &str = "one-rack";
/// A DataNode sends no heartbeat while it runs a task.
pub const SILENT_AT_WORK: &str = "silent-at-work";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    REDUCES_EARLY,
    KEEPS_LOST_MAPS,
    MISSES_BLINKS,
    COUNTS_BOTH,
    ONE_KIND_OF_SLOT,
    WAITS_FOR_EVER,
    PATIENT_PIPELINE,
    MENDS_AT_ONCE,
    PLACES_ON_DISK,
    ONE_RACK,
    SILENT_AT_WORK,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The scenario setting `broken`, which selects one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
