//! Deliberate bugs of the replicated data types. The setting `broken` enables at most one.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// All nodes add to entry 0 of a counter.
pub(crate) const ONE_ENTRY: &str = "one-entry";
/// A merge adds the entries of two counters.
pub(crate) const SUM_MERGE: &str = "sum-merge";
/// A register keeps its own value if the counters of two timestamps are equal.
pub const NO_TIE_BREAK: &str = "no-tie-break";
/// An observed-remove set deletes tags without leaving tombstones.
pub(crate) const NO_TOMBSTONES: &str = "no-tombstones";

/// The bugs with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
