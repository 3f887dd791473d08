//! The named rules of atomic commit, which traces and narration cite.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::State;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(super) const GRAY: &str = "Gray & Lamport, Consensus on transaction commit, ACM TODS 2006";
pub(super) const BOOK: &str =
    "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery in Database Systems, 1987";
const SKEEN: &str = "Skeen, Nonblocking commit protocols, SIGMOD 1981";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const REFUSE: &Rule = Rule::new(text!("refuse"), State)
        .description("{Who} {who:votes|vote} no.")
        .source(GRAY)
        .narrated(true)
        .term("Vote to abort");

    pub(crate) const NO_REQUEST: &Rule = Rule::new(text!("no-request"), State)
        .description("{Who} {who:has|have} not been asked to vote, and may still abort.")
        .source(GRAY)
        .narrated(true)
        .term("Unilateral abort")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} to be asked for a vote.",
            "Timeout. {Who} {who:has|have} not voted, and so may abort.",
        ));

    pub(crate) const ALL_YES: &Rule = Rule::new(text!("all-yes"), State)
        .description("{Who} {who:has|have} a yes vote from every participant.")
        .source(GRAY)
        .narrated(true)
        .term("Unanimous vote");

    pub(crate) const VETO: &Rule = Rule::new(text!("veto"), State)
        .description("{Who} {who:has|have} received a no vote.")
        .source(GRAY)
        .narrated(true)
        .term("Global abort");

    pub(crate) const MISSING_VOTE: &Rule = Rule::new(text!("missing-vote"), State)
        .description("{Who} {who:stops|stop} waiting for the missing votes.")
        .source(GRAY)
        .narrated(true)
        .term("Vote timeout")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for a missing vote.",
            "Timeout. {Who} {who:stops|stop} waiting, and {who:aborts|abort}.",
        ));

    pub(crate) const RESEND: &Rule = Rule::new(text!("resend"), State)
        .description("{Who} {who:sends|send} the decision again.")
        .source(BOOK)
        .narrated(true)
        .term("Decision retransmission")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for a missing acknowledgement.",
            "Timeout. {Who} {who:sends|send} the decision again.",
        ));

    pub(crate) const END: &Rule = Rule::new(text!("end"), State)
        .description(
            "{Who} {who:has|have} every acknowledgement and {who:ends|end} the transaction.",
        )
        .source(BOOK)
        .narrated(true)
        .term("End of transaction");

    pub(crate) const ASK: &Rule = Rule::new(text!("ask"), State)
        .description("{Who} {who:is|are} in doubt and {who:asks|ask} for the decision.")
        .source(BOOK)
        .narrated(true)
        .term("Decision request")
        .cue(Cue::detection(
            "{Who} {who:is|are} in doubt, and {who:waits|wait} for the decision with locks held.",
            "Timeout. {Who} {who:asks|ask} the others for the decision.",
        ));

    pub(crate) const TELL: &Rule = Rule::new(text!("tell"), State)
        .description("{Who} {who:knows|know} the decision and {who:replies|reply} with it.")
        .source(BOOK)
        .narrated(true)
        .term("Decision reply")
        .cue(Cue::recovery(
            "{Who} {who:knows|know} the decision, and {who:passes|pass} it on.",
        ));

    pub(crate) const RECOVER: &Rule = Rule::new(text!("recover"), State)
        .description("{Who} {who:finds|find} neither a vote nor a decision in the log.")
        .source(BOOK)
        .narrated(true)
        .term("Abort on recovery")
        .cue(Cue::recovery(
            "{Who} {who:finds|find} no decision in the log, and so {who:aborts|abort}.",
        ));

    pub(crate) const TAKE_OVER: &Rule = Rule::new(text!("take-over"), State)
        .description("{Who} {who:takes|take} over as backup coordinator.")
        .source(SKEEN)
        .narrated(true)
        .term("Coordinator failover")
        .cue(
            Cue::detection(
                "{Who} {who:is|are} in doubt, and {who:waits|wait} for the decision with locks \
                 held.",
                "Timeout. {Who} {who:takes|take} over as backup coordinator.",
            )
            .means(text!("new coordinator")),
        );

    pub(crate) const NONE_PRECOMMITTED: &Rule = Rule::new(text!("none-precommitted"), State)
        .description("{Who} {who:finds|find} no participant precommitted.")
        .source(BOOK)
        .narrated(true)
        .term("Termination with abort");

    pub(crate) const SOME_PRECOMMITTED: &Rule = Rule::new(text!("some-precommitted"), State)
        .description("{Who} {who:finds|find} a precommitted participant, so all voted yes.")
        .source(BOOK)
        .narrated(true)
        .term("Termination with commit");

    pub(crate) const TOTAL_FAILURE: &Rule = Rule::new(text!("total-failure"), State)
        .description(
            "{Who} {who:finds|find} that every node has restarted in doubt, so none has decided.",
        )
        .source(BOOK)
        .narrated(true)
        .term("Recovery from total failure");
);
