//! Deliberate bugs of the key-value store. At most one is enabled in a run.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// A client reuses the version number of a failed write.
pub const NUMBER_AGAIN: &str = "number-again";
/// Anti-entropy compares entries, but stores none.
pub const COMPARES_ONLY: &str = "compares-only";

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

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A write completes after W − 1 acks.
    pub const TOO_FEW: RemovableRule = RemovableRule::new("too-few", properties::FRESH)
        .term("Write quorum")
        .counterexample(include_str!("../counterexamples/too-few.json"))
        .title("Complete a write after W − 1 acks")
        .rule(
            "A write completes only after W replicas have stored it, so that every read quorum \
             includes one of them.",
        )
        .omission(
            "{Who} completes {op} with acks from only {count} of {all} replicas, although W = \
             {needed}.",
        )
        .source("Gifford, Weighted voting for replicated data, SOSP 1979")
        .hint("Let a write reach only one replica, and then read from the other two.")
        .needs(&[settings::MODE.is(&["quorum"])]);

    /// A read returns the first reply, not the highest version.
    pub const FIRST_WINS: RemovableRule = RemovableRule::new("first-wins", properties::FRESH)
        .term("Read quorum")
        .counterexample(include_str!("../counterexamples/first-wins.json"))
        .title("Return the first reply to a read")
        .rule("A read returns the highest version among R replies.")
        .omission(
            "{Who} uses the first reply to {op}, version {old} from {from}, although {other} has \
             replied with the newer version {new}.",
        )
        .source("Gifford, Weighted voting for replicated data, SOSP 1979")
        .hint(
            "Keep a write from one replica, and let that replica be the first to answer the next \
             read.",
        )
        .needs(&[settings::MODE.is(&["quorum"])])
        .needs(&[settings::STAMP.is(&["read-first", "own", "clock"])]);

    /// A replica stores whichever write arrives last.
    pub const LAST_WINS: RemovableRule = RemovableRule::new("last-wins", properties::FRESH)
        .term("Thomas write rule")
        .counterexample(include_str!("../counterexamples/last-wins.json"))
        .title("Store whichever write arrives last")
        .rule("A replica stores a write only if its version is higher than the stored one.")
        .omission(
            "{Who} has stored {newer} with version {new}, and overwrites it with the older {op}, \
             of version {old}.",
        )
        .source("Johnson & Thomas, The maintenance of duplicate databases, RFC 677")
        .hint(
            "Duplicate a write so that its copies arrive after a newer write, and then read the \
             key.",
        )
        .needs(&[settings::STAMP.is(&["read-first", "own", "clock"])]);

    /// A client waits for all replicas instead of a quorum.
    pub const ALL_OR_NOTHING: RemovableRule =
        RemovableRule::new("all-or-nothing", properties::AVAILABLE)
            .term("Quorum completion")
            .counterexample(include_str!("../counterexamples/all-or-nothing.json"))
            .title("Wait for all replicas")
            .rule("An operation completes as soon as its quorum has replied.")
            .omission(
                "{Who} has replies to {op} from {count} of {all} replicas, which is a quorum, but \
                 waits for the rest.",
            )
            .source("Gifford, Weighted voting for replicated data, SOSP 1979")
            .hint(
                "Crash one replica at the very start, because timeouts soon after a later crash \
                 are not held against the protocol.",
            );

    /// A primary acknowledges a write before enough backups store it.
    pub const EARLY_ACK: RemovableRule = RemovableRule::new("early-ack", properties::KEPT)
        .term("Synchronous replication")
        .counterexample(include_str!("../counterexamples/early-ack.json"))
        .title("Acknowledge a write before it is replicated")
        .rule(
            "The primary acknowledges a write only after the required number of backups have \
             stored it.",
        )
        .omission(
            "{Who} acknowledges {op} with copies on {count:# backup|# backups} instead of \
             {needed}.",
        )
        .source(
            "Alsberg & Day, A principle for resilient sharing of distributed resources, ICSE 1976",
        )
        .hint("Cut the primary off from its backups, let it acknowledge a write, and crash it.")
        .setup(r#"{ "settings": { "mode": "primary", "failover": "timeout" } }"#)
        .needs(&[settings::MODE.is(&["primary"])]);
);
