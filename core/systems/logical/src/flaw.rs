//! Deliberate bugs of logical clocks, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A receive event can get the same Lamport timestamp as its send event.
pub const WITHOUT_ONE: &str = "without-one";
/// A receiver does not merge the message's vector clock into its own.
pub const OWN_ONLY: &str = "own-only";

/// The names of all these bugs.
pub const ALL: &[&str] = &[WITHOUT_ONE, OWN_ONLY];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The scenario setting `broken`, which selects one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
