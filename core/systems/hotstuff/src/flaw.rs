//! Deliberate bugs of HotStuff. At most one is enabled in a run.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A replica votes whatever its lock.
pub const NO_LOCK: &str = "no-lock";
/// A block's first QC commits it.
pub const COMMITS_EARLY: &str = "commits-early";
/// Any three QCs on a branch commit, even if their views are not consecutive.
pub const IGNORES_GAPS: &str = "ignores-gaps";
/// A replica votes more than once in a phase.
pub const VOTES_TWICE: &str = "votes-twice";
/// A restart clears the lock.
pub const FORGETS_LOCK: &str = "forgets-lock";
/// A replica votes only for blocks that extend its lock, even if they carry a newer QC.
pub const NEVER_UNLOCKS: &str = "never-unlocks";
/// The timer expires only once in a view, so a lost `timeout` is never sent again.
pub const NEVER_REPEATS: &str = "never-repeats";
/// A commit executes a block without its unexecuted ancestors.
pub const SKIPS_ANCESTORS: &str = "skips-ancestors";
/// A request is proposed and executed again although it is on the branch.
pub const EXECUTES_TWICE: &str = "executes-twice";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    NO_LOCK,
    COMMITS_EARLY,
    IGNORES_GAPS,
    VOTES_TWICE,
    FORGETS_LOCK,
    NEVER_UNLOCKS,
    NEVER_REPEATS,
    SKIPS_ANCESTORS,
    EXECUTES_TWICE,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
