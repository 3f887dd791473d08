//! Deliberate bugs of Nakamoto consensus. The setting `broken` enables at most one.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A miner only extends its tip, and never changes to another branch.
pub(crate) const NEVER_SWITCH: &str = "never-switch";
/// A miner never sends `get-block`.
pub(crate) const NO_FETCH: &str = "no-fetch";
/// Any new block becomes the tip, however low it is.
pub(crate) const NEWEST_WINS: &str = "newest-wins";

/// The bugs with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
