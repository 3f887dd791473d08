//! Declares deliberate bugs, each of which removes one rule from pBFT to show why the rule is
//! needed.
//!
//! At most one bug is enabled in a run. Users choose among those in `REMOVABLE` with the setting
//! `broken`. Each of these names the property that it breaks, and comes with a counterexample and a
//! hint for finding one. Tests can inject any bug in `ALL`, with the Cargo feature `flaws`.
//!
//! The bugs themselves stand in the protocol's code, behind `skips!` and `flawed`.

use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// A new primary's proposals start at its own stable checkpoint, not at the newest one.
pub const OWN_START: &str = "own-start";
/// A replica answers a read from tentative state, before that is committed.
pub const READS_EARLY: &str = "reads-early";
/// A primary numbers each request after the last executed one, not after the last proposed one.
pub const REUSES_NUMBER: &str = "reuses-number";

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

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A second proposal for one view and sequence number replaces the first.
    pub const TAKES_SECOND: RemovableRule =
        RemovableRule::new("takes-second", properties::PREPARED_UNIQUENESS)
            .term("One digest per sequence number")
            .counterexample(include_str!("../counterexamples/takes-second.json"))
            .title("Accept a second PRE-PREPARE")
            .rule("A backup accepts only one digest for each view and sequence number.")
            .omission(
                "{Who} accepts a PRE-PREPARE of {value} for sequence number {slot}, although it \
                 has accepted {own} for it in the same view.",
            )
            .source("Castro & Liskov, OSDI 1999, section 4.2")
            .hint(
                "Make the primary Byzantine, and have it send two conflicting proposals. The \
                 backups must prepare different ones, so try several seeds.",
            );

    /// The primary sends a PREPARE, and it counts towards the Q - 1 PREPAREs that must come from
    /// backups (Q is the quorum size).
    pub const COUNTS_PRIMARY: RemovableRule =
        RemovableRule::new("counts-primary", properties::PREPARED_UNIQUENESS)
            .term("Prepared certificate")
            .counterexample(include_str!("../counterexamples/counts-primary.json"))
            .title("Count a PREPARE from the primary")
            .rule(
                "Only PREPAREs from backups count, because the PRE-PREPARE is already the vote of \
                 the primary.",
            )
            .omission(
                "{Who} counts a PREPARE of {value} for sequence number {slot} from the primary, \
                 {from}, whose PRE-PREPARE is already a vote.",
            )
            .source("Castro & Liskov, OSDI 1999, section 4.2")
            .hint(
                "Make the primary two-faced. Its vote counts twice, so a single backup can prepare \
                 a request of its own.",
            );

    /// A replica counts votes regardless of their digest.
    pub const IGNORES_DIGESTS: RemovableRule =
        RemovableRule::new("ignores-digests", properties::AGREEMENT)
            .term("Matching digests")
            .counterexample(include_str!("../counterexamples/ignores-digests.json"))
            .title("Count votes without comparing digests")
            .rule("A PREPARE or COMMIT counts only for the digest that it names.")
            .omission(
                "{Who} counts the vote of {from} for {value} as a vote for {own}, at sequence \
                 number {slot}.",
            )
            .source("Castro & Liskov, OSDI 1999, section 4.2")
            .hint(
                "Make the primary two-faced, so that backups vote for different requests at one \
                 sequence number.",
            );

    /// A replica executes a request as soon as it is prepared, before it is committed.
    pub const EXECUTES_EARLY: RemovableRule =
        RemovableRule::new("executes-early", properties::AGREEMENT)
            .term("Commit phase")
            .counterexample(include_str!("../counterexamples/executes-early.json"))
            .title("Execute a request as soon as it is prepared")
            .rule(
                "A replica executes a request only after a quorum of replicas has sent COMMIT for \
                 it.",
            )
            .omission(
                "{Who} treats {value} as committed at sequence number {slot}, with only {count:# \
                 COMMIT|# COMMITs}, its own included.",
            )
            .source("Castro & Liskov, OSDI 1999, section 4.2")
            .hint(
                "With two clients, let only one replica prepare a request. Then cut it off, and \
                 let the others change the view without it.",
            );

    /// A client accepts the first reply.
    pub const BELIEVES_ONE: RemovableRule = RemovableRule::new("believes-one", properties::ANSWER)
        .term("Reply certificate")
        .counterexample(include_str!("../counterexamples/believes-one.json"))
        .title("Accept the first reply")
        .rule("A client accepts a result only when f + 1 replicas have sent it.")
        .omission(
            "{Who} accepts the result from {from} alone, instead of waiting for {needed} matching \
             replies.",
        )
        .source("Castro & Liskov, OSDI 1999, section 4.1")
        .hint("Make one replica corrupt its replies, and let its reply arrive first.");

    /// Only a proposal starts the view-change timer, so a silent primary is never replaced.
    pub const TRUSTS_PRIMARY: RemovableRule =
        RemovableRule::new("trusts-primary", properties::PROGRESS)
            .term("View-change timer")
            .counterexample(include_str!("../counterexamples/trusts-primary.json"))
            .title("Start no timer for a waiting request")
            .rule(
                "A backup starts its view-change timer when it receives a request that it has not \
                 executed.",
            )
            .omission(
                "{Who} receives {op}, which it has not executed, and waits for the primary, \
                 {primary}, without a timer.",
            )
            .source("Castro & Liskov, OSDI 1999, section 4.4")
            .hint("Crash the primary while no request is in progress, and let the run continue.");

    /// A VIEW-CHANGE carries no prepared certificates.
    pub const FORGETS_PREPARED: RemovableRule =
        RemovableRule::new("forgets-prepared", properties::AGREEMENT)
            .term("Certificates in view changes")
            .counterexample(include_str!("../counterexamples/forgets-prepared.json"))
            .title("Omit prepared certificates from VIEW-CHANGE")
            .rule(
                "A VIEW-CHANGE carries a certificate for every request that the replica has \
                 prepared since its stable checkpoint.",
            )
            .omission(
                "{Who} has prepared {value} for sequence number {slot} in view {view}, but leaves \
                 that certificate out of its VIEW-CHANGE for view {next}.",
            )
            .source("Castro & Liskov, OSDI 1999, section 4.4")
            .hint(
                "With two clients, let only some replicas execute a request, and then force a view \
                 change. The new primary reuses its sequence number.",
            );

    /// A VIEW-CHANGE carries only certificates of the view just left.
    pub const LAST_VIEW_ONLY: RemovableRule =
        RemovableRule::new("last-view-only", properties::AGREEMENT)
            .term("Certificates of all views")
            .counterexample(include_str!("../counterexamples/last-view-only.json"))
            .title("Carry over only the certificates of the last view")
            .rule(
                "A VIEW-CHANGE carries prepared certificates from all earlier views, not only from \
                 the last one.",
            )
            .omission(
                "{Who} has prepared {value} for sequence number {slot} in view {view}, but leaves \
                 that certificate out of its VIEW-CHANGE for view {next}.",
            )
            .source("Castro & Liskov, OSDI 1999, section 4.4")
            .hint(
                "Let only some replicas execute a request. Then force two view changes in a row, \
                 so that nothing is prepared in the view between.",
            );

    /// A replica keeps voting in a view after it has sent VIEW-CHANGE.
    pub const VOTES_ON: RemovableRule = RemovableRule::new("votes-on", properties::AGREEMENT)
        .term("Leaving the old view")
        .counterexample(include_str!("../counterexamples/votes-on.json"))
        .title("Keep voting after sending VIEW-CHANGE")
        .rule("A replica that has sent VIEW-CHANGE takes no further part in the old view.")
        .omission(
            "{Who} has sent VIEW-CHANGE to leave view {view}, but still acts on a message of that \
             view for sequence number {slot}.",
        )
        .source("Castro & Liskov, OSDI 1999, section 4.4")
        .hint(
            "With two clients, delay the votes for a request until the replicas have sent \
             VIEW-CHANGE. It then commits in the old view, but the new view knows nothing of it.",
        );

    /// A replica joins a view change that a single replica asks for.
    pub const JOINS_ONE: RemovableRule = RemovableRule::new("joins-one", properties::UNMOVED)
        .term("View-change threshold")
        .counterexample(include_str!("../counterexamples/joins-one.json"))
        .title("Join a view change that one replica asks for")
        .rule(
            "A replica joins a view change before its own timeout only if f + 1 replicas ask for \
             it.",
        )
        .omission(
            "{Who} joins the change to view {view}, although it has only {count} of the {needed} \
             VIEW-CHANGE messages that this takes.",
        )
        .source("Castro & Liskov, OSDI 1999, section 4.5.2")
        .hint(
            "Make one backup Byzantine, and have it ask for a view change although the primary \
             works.",
        );

    /// A VIEW-CHANGE is never retransmitted.
    pub const NEVER_REPEATS: RemovableRule =
        RemovableRule::new("never-repeats", properties::PROGRESS)
            .term("View-change retransmission")
            .counterexample(include_str!("../counterexamples/never-repeats.json"))
            .title("Never retransmit VIEW-CHANGE")
            .rule("A replica retransmits its VIEW-CHANGE until it enters a new view.")
            .omission(
                "{Who} is still waiting for view {view} to begin, and does not send its \
                 VIEW-CHANGE again.",
            )
            .source("Castro & Liskov, OSDI 1999, section 6.1")
            .hint(
                "Crash the primary, and partition the backups just while they send VIEW-CHANGE. \
                 Then heal the network and let the run continue.",
            );

    /// A client accepts f + 1 replies to a read-only request.
    pub const READS_WEAK: RemovableRule = RemovableRule::new("reads-weak", properties::READS)
        .term("Read-only quorum")
        .counterexample(include_str!("../counterexamples/reads-weak.json"))
        .title("Accept f + 1 replies to a read-only request")
        .rule("A client accepts the result of a read-only request only when 2f + 1 replicas have \
               sent it.")
        .omission(
            "{Who} accepts the result of its read with {count} matching replies instead of \
             {needed}.",
        )
        .source("Castro & Liskov, OSDI 1999, section 5.1")
        .hint("Keep one replica behind while a write completes. Let it and a two-faced replica be \
               the first to answer a read by the other client.")
        .setup(r#"{ "clients": 2, "settings": { "read_only": true }, "workload": { "reads_per_mille": 500 } }"#)
        .needs(&[settings::READ_ONLY.is_on()]);

    /// A lagging replica never requests a state transfer.
    pub const NEVER_ASKS: RemovableRule = RemovableRule::new("never-asks", properties::PROGRESS)
        .term("State transfer")
        .counterexample(include_str!("../counterexamples/never-asks.json"))
        .title("Never request a state transfer")
        .rule(
            "A replica that has fallen behind fetches the state of a stable checkpoint from \
             another replica.",
        )
        .omission(
            "{Who} is stuck after executing {slot:# sequence number|# sequence numbers}, and asks \
             no replica for what it has missed.",
        )
        .source("Castro & Liskov, OSDI 1999, section 4.3")
        .hint(
            "Keep one replica cut off until the others have a stable checkpoint. Then reconnect \
             it, crash another replica, and let the run continue.",
        );

    /// A client counts tentative replies from different views together.
    pub(crate) const MIXES_VIEWS: RemovableRule =
        RemovableRule::new("mixes-views", properties::ANSWER)
            .term("Tentative replies of one view")
            .counterexample(include_str!("../counterexamples/mixes-views.json"))
            .title("Count tentative replies across views")
            .rule(
                "A client accepts a tentative result only when 2f + 1 replicas have sent it in the \
                 same view.",
            )
            .omission(
                "{Who} accepts a tentative result, although its {count} replies are from different \
                 views.",
            )
            .source(
                "This simulator's reading of Castro & Liskov, OSDI 1999, section 5.1, which asks \
                 only for matching replies",
            )
            .hint(
                "Let a Byzantine replica hide its certificates. In each of three views, let only \
                 it and the primary prepare a request, and cut the link from that primary to the \
                 next.",
            )
            .setup(
                r#"{ "clients": 2, "settings": { "tentative": true, "client_timeout_ms": 100 } }"#,
            )
            .needs(&[settings::TENTATIVE.is_on()]);
);
