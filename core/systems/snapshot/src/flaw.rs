//! Deliberate bugs of the Chandy-Lamport algorithm. The setting `broken` enables at most one.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// No channel state is recorded.
pub(crate) const NO_CHANNEL_STATE: &str = "no-channel-state";
/// A node sends its markers 20 ms after recording its state, instead of at once.
pub(crate) const LATE_MARKER: &str = "late-marker";

/// The bugs with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
