//! Deliberate bugs of the key-value store. At most one is enabled in a run.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A write completes after W − 1 acks.
pub const TOO_FEW: &str = "too-few";
/// A read returns the first reply, not the highest version.
pub const FIRST_WINS: &str = "first-wins";
/// A replica stores whichever write arrives last.
pub const LAST_WINS: &str = "last-wins";
/// A client reuses the version number of a failed write.
pub const NUMBER_AGAIN: &str = "number-again";
/// A primary acknowledges a write before enough backups store it.
pub const EARLY_ACK: &str = "early-ack";
/// Anti-entropy compares entries, but stores none.
pub const COMPARES_ONLY: &str = "compares-only";
/// A client waits for all replicas instead of a quorum.
pub const ALL_OR_NOTHING: &str = "all-or-nothing";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    TOO_FEW,
    FIRST_WINS,
    LAST_WINS,
    NUMBER_AGAIN,
    EARLY_ACK,
    COMPARES_ONLY,
    ALL_OR_NOTHING,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
