//! Deliberate bugs of the FLP vote, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A process proposes a value that fewer than a majority reported.
pub const HALF_IS_ENOUGH: &str = "half-is-enough";
/// A message of an earlier phase counts in the current one.
pub const COUNTS_LATE: &str = "counts-late";
/// A process keeps its own value although it received a proposal for another.
pub const ADOPTS_NOTHING: &str = "adopts-nothing";

/// The names of all these bugs.
pub const ALL: &[&str] = &[HALF_IS_ENOUGH, COUNTS_LATE, ADOPTS_NOTHING];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
