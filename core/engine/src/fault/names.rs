//! The names of the actions in [`actions::ALL`](super::actions::ALL), as they appear in a script's
//! `do` field.
//!
//! Compare with these constants rather than with strings. A misspelt constant does not compile,
//! whereas a misspelt string silently never matches.

/// The action `crash`.
pub const CRASH: &str = "crash";
/// The action `restart`.
pub const RESTART: &str = "restart";
/// The action `wear`.
pub const WEAR: &str = "wear";
/// The action `silence`.
pub const SILENCE: &str = "silence";
/// The action `omit`.
pub const OMIT: &str = "omit";
/// The action `duplicate`.
pub const DUPLICATE: &str = "duplicate";
/// The action `reorder`.
pub const REORDER: &str = "reorder";
/// The action `tamper`.
pub const TAMPER: &str = "tamper";
/// The action `slow`.
pub const SLOW: &str = "slow";
/// The action `pause`.
pub const PAUSE: &str = "pause";
/// The action `drift`.
pub const DRIFT: &str = "drift";
/// The action `time-out`.
pub const TIME_OUT: &str = "time-out";
/// The action `set-clock`.
pub const SET_CLOCK: &str = "set-clock";
/// The action `weaken`.
pub const WEAKEN: &str = "weaken";
/// The action `partition`.
pub const PARTITION: &str = "partition";
/// The action `isolate`.
pub const ISOLATE: &str = "isolate";
/// The action `cut`.
pub const CUT: &str = "cut";
/// The action `corrupt`.
pub const CORRUPT: &str = "corrupt";
/// The action `dictate`.
pub const DICTATE: &str = "dictate";
/// The action `request`.
pub const REQUEST: &str = "request";
/// The action `read`.
pub const READ: &str = "read";
/// The action `write`.
pub const WRITE: &str = "write";
/// The action `surge`.
pub const SURGE: &str = "surge";
/// The action `event`.
pub const EVENT: &str = "event";
/// The action `hand-over`.
pub const HAND_OVER: &str = "hand-over";
/// The action `members`.
pub const MEMBERS: &str = "members";
/// The action `heal`.
pub const HEAL: &str = "heal";
