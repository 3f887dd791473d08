//! Deliberate bugs of the Byzantine generals, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// Only the orders of the last round count.
pub const LAST_ROUND: &str = "last-round";
/// One majority is taken over all orders, instead of recursively by path.
pub const ALL_AT_ONCE: &str = "all-at-once";
/// The order that a lieutenant received directly is left out of the majority.
pub const WITHOUT_OWN: &str = "without-own";
/// Orders that arrived on different paths overwrite each other.
pub const MIXED_PATHS: &str = "mixed-paths";
/// A signed order is accepted in any round.
pub const NO_DEADLINE: &str = "no-deadline";
/// Phase king runs one phase too few.
pub const KING_TOO_FEW: &str = "king-too-few";
/// A general adopts the king's value even with n − m proposals for another.
pub const NEVER_FIRM: &str = "never-firm";
/// A lieutenant relays a late order, although he has already relayed the default in its place.
pub const RELAYS_LATE: &str = "relays-late";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    LAST_ROUND,
    ALL_AT_ONCE,
    WITHOUT_OWN,
    MIXED_PATHS,
    NO_DEADLINE,
    KING_TOO_FEW,
    NEVER_FIRM,
    RELAYS_LATE,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The scenario setting `broken`, which selects one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
