//! Deliberate bugs of atomic commit, each of which is switched on alone by the setting `broken`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A participant in doubt aborts when its timer expires.
pub(crate) const ABORT_IN_DOUBT: &str = "abort-in-doubt";
/// The coordinator does not log its decision.
pub(crate) const DECISION_UNLOGGED: &str = "decision-unlogged";
/// A participant does not log that it is prepared.
pub(crate) const VOTE_UNLOGGED: &str = "vote-unlogged";

/// The bugs with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The scenario setting `broken`, which selects one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
