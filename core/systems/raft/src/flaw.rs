//! Deliberate bugs of Raft. At most one is enabled in a run.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A leader commits entries of earlier terms as soon as a majority stores them.
pub const OLD_BY_COUNT: &str = "old-by-count";
/// A leader never commits past an uncommitted entry of an earlier term.
pub const STOPS_AT_OLD: &str = "stops-at-old";
/// A server forgets its vote when it hears from the leader of that term.
pub const CLEARS_VOTE: &str = "clears-vote";
/// Votes of an earlier term count.
pub const STALE_VOTES: &str = "stale-votes";
/// A duplicated vote counts twice.
pub const COUNTS_TWICE: &str = "counts-twice";
/// Logs are compared by their length alone.
pub const LONGER_WINS: &str = "longer-wins";
/// A candidate's log must be at least as long as the voter's, even if its last term is later.
pub const LENGTH_TOO: &str = "length-too";
/// A leader commits an entry that half of the servers store, rounded down.
pub const HALF_IS_ENOUGH: &str = "half-is-enough";
/// Every AppendEntries, even a heartbeat, deletes the entries after the last one that it covers.
pub const BEAT_TRUNCATES: &str = "beat-truncates";
/// A follower replaces a conflicting entry, but keeps those after it.
pub const LEAVES_TAIL: &str = "leaves-tail";
/// A follower adopts the leader's commitIndex beyond the entries that the AppendEntries covers.
pub const COMMITS_BEYOND: &str = "commits-beyond";
/// A follower reports the length of its log, not how much of it matches the leader's.
pub const REPORTS_LENGTH: &str = "reports-length";
/// A leader answers reads without confirming that it is still the leader.
pub const READS_AT_ONCE: &str = "reads-at-once";
/// A snapshot replaces a newer state.
pub const OLD_SNAPSHOT: &str = "old-snapshot";
/// A membership change waits neither for the previous change nor for an entry of the leader's
/// term to commit.
pub const CHANGES_EARLY: &str = "changes-early";
/// A new leader starts a membership change before it has committed an entry of its term.
pub const CHANGES_AT_ONCE: &str = "changes-at-once";
/// A command that is in the log twice is executed twice.
pub const RUNS_AGAIN: &str = "runs-again";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    OLD_BY_COUNT,
    STOPS_AT_OLD,
    CLEARS_VOTE,
    STALE_VOTES,
    COUNTS_TWICE,
    LONGER_WINS,
    LENGTH_TOO,
    HALF_IS_ENOUGH,
    BEAT_TRUNCATES,
    LEAVES_TAIL,
    COMMITS_BEYOND,
    REPORTS_LENGTH,
    READS_AT_ONCE,
    OLD_SNAPSHOT,
    CHANGES_EARLY,
    RUNS_AGAIN,
    CHANGES_AT_ONCE,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
