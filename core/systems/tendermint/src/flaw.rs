//! Deliberate bugs of Tendermint. At most one is enabled in a run.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A validator prevotes for any proposal, whatever it is locked on.
pub const NO_LOCK: &str = "no-lock";
/// The lock is not on disk.
pub const FORGET_LOCK: &str = "forget-lock";
/// A polka decides.
pub const DECIDES_ON_POLKA: &str = "decides-on-polka";
/// A later polka does not override a lock.
pub const NEVER_UNLOCKS: &str = "never-unlocks";
/// A lock ends with its round.
pub const LOCK_EXPIRES: &str = "lock-expires";
/// Precommits count towards a decision whatever their value.
pub const IGNORES_VALUES: &str = "ignores-values";
/// A proposer proposes a new value although it has a valid one.
pub const IGNORES_VALID_VALUE: &str = "ignores-valid-value";
/// A validator waits for a proposal without a timer.
pub const TRUSTS_PROPOSER: &str = "trusts-proposer";
/// A validator does not answer the gossip of one that is behind.
pub const KEEPS_DECISIONS: &str = "keeps-decisions";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    NO_LOCK,
    FORGET_LOCK,
    DECIDES_ON_POLKA,
    NEVER_UNLOCKS,
    LOCK_EXPIRES,
    IGNORES_VALUES,
    IGNORES_VALID_VALUE,
    TRUSTS_PROPOSER,
    KEEPS_DECISIONS,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
