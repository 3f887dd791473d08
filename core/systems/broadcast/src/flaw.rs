//! Deliberate bugs of the broadcast algorithms, each of which is switched on alone by the setting `broken`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// Duplicates are delivered.
pub(crate) const NO_DEDUP: &str = "no-dedup";
/// Every message is delivered on receipt.
pub(crate) const NO_HOLD_BACK: &str = "no-hold-back";
/// A sender delivers its own message immediately.
pub(crate) const OWN_AT_ONCE: &str = "own-at-once";
/// Lamport's algorithm sends no acknowledgements.
pub(crate) const NO_ACKS: &str = "no-acks";

/// The bugs with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
