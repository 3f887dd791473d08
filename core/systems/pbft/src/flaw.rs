//! Deliberate bugs of pBFT. At most one is enabled in a run.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// The primary sends a PREPARE, and it counts towards the Q - 1 PREPAREs that must come from
/// backups (Q is the quorum size).
pub const COUNTS_PRIMARY: &str = "counts-primary";
/// Votes count regardless of their digest.
pub const IGNORES_DIGESTS: &str = "ignores-digests";
/// A second proposal for one view and sequence number replaces the first.
pub const TAKES_SECOND: &str = "takes-second";
/// A VIEW-CHANGE carries no prepared certificates.
pub const FORGETS_PREPARED: &str = "forgets-prepared";
/// A VIEW-CHANGE carries only certificates of the view just left.
pub const LAST_VIEW_ONLY: &str = "last-view-only";
/// A replica keeps voting in a view after it has sent VIEW-CHANGE.
pub const VOTES_ON: &str = "votes-on";
/// A replica executes what is prepared, before it is committed.
pub const EXECUTES_EARLY: &str = "executes-early";
/// A client accepts the first reply.
pub const BELIEVES_ONE: &str = "believes-one";
/// A VIEW-CHANGE is never retransmitted.
pub const NEVER_REPEATS: &str = "never-repeats";
/// Only a proposal starts the view-change timer, so a silent primary is never replaced.
pub const TRUSTS_PRIMARY: &str = "trusts-primary";
/// A lagging replica never requests a state transfer.
pub const NEVER_ASKS: &str = "never-asks";
/// A new primary's proposals start at its own stable checkpoint, not at the newest one.
pub const OWN_START: &str = "own-start";
/// A replica joins a view change that a single replica asks for.
pub const JOINS_ONE: &str = "joins-one";
/// A client accepts f + 1 replies to a read-only request.
pub const READS_WEAK: &str = "reads-weak";
/// A replica answers a read from tentative state, before that is committed.
pub const READS_EARLY: &str = "reads-early";
/// A primary numbers each request after the last executed one, not after the last proposed one.
pub const REUSES_NUMBER: &str = "reuses-number";
/// A client counts tentative replies from different views together.
pub(crate) const MIXES_VIEWS: &str = "mixes-views";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    COUNTS_PRIMARY,
    IGNORES_DIGESTS,
    TAKES_SECOND,
    FORGETS_PREPARED,
    LAST_VIEW_ONLY,
    VOTES_ON,
    EXECUTES_EARLY,
    BELIEVES_ONE,
    NEVER_REPEATS,
    TRUSTS_PRIMARY,
    NEVER_ASKS,
    OWN_START,
    JOINS_ONE,
    READS_WEAK,
    READS_EARLY,
    REUSES_NUMBER,
    MIXES_VIEWS,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
