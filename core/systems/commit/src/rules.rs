//! The named rules of atomic commit, as traces and narration cite them, and why it has its phases.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::model::protocol::About::State;
use quorumscope_engine::shared::rules::rules;
use quorumscope_engine::{t, text};

pub(super) const GRAY: &str = "Gray & Lamport, Consensus on transaction commit, ACM TODS 2006";
pub(super) const BOOK: &str =
    "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery in Database Systems, 1987";
const SKEEN: &str = "Skeen, Nonblocking commit protocols, SIGMOD 1981";

rules! {
    REFUSE = text!("refuse"), "{Who} {who:votes|vote} no.", GRAY, State, told;
    NO_REQUEST = text!("no-request"), "{Who} {who:has|have} not been asked to vote, and may still abort.", GRAY, State, told;
    ALL_YES = text!("all-yes"), "{Who} {who:has|have} a yes vote from every participant.", GRAY, State, told;
    VETO = text!("veto"), "{Who} {who:has|have} received a no vote.", GRAY, State, told;
    MISSING_VOTE = text!("missing-vote"), "{Who} {who:stops|stop} waiting for the missing votes.", GRAY, State, told;
    RESEND = text!("resend"), "{Who} {who:sends|send} the decision again.", BOOK, State, told;
    END = text!("end"), "{Who} {who:has|have} every acknowledgement and {who:ends|end} the transaction.", BOOK, State, told;
    ASK = text!("ask"), "{Who} {who:is|are} in doubt and {who:asks|ask} for the decision.", BOOK, State, told;
    TELL = text!("tell"), "{Who} {who:knows|know} the decision and {who:replies|reply} with it.", BOOK, State, told;
    RECOVER = text!("recover"), "{Who} {who:finds|find} neither a vote nor a decision in the log.", BOOK, State, told;
    TAKE_OVER = text!("take-over"), "{Who} {who:takes|take} over as backup coordinator.", SKEEN, State, told;
    NONE_PRECOMMITTED = text!("none-precommitted"), "{Who} {who:finds|find} no participant precommitted.", BOOK, State, told;
    SOME_PRECOMMITTED = text!("some-precommitted"), "{Who} {who:finds|find} a precommitted participant, so all voted yes.", BOOK, State, told;
    TOTAL_FAILURE = text!("total-failure"), "{Who} {who:finds|find} that every node has restarted in doubt, so none has decided.", BOOK, State, told;
}

pub(super) const REASONS: &[Reason] = &[
    Reason {
        kind: "vote-yes",
        says: |_| {
            t!("A yes vote is a promise: the participant keeps its locks, and may neither commit nor abort until it learns the decision.").into()
        },
    },
    Reason {
        kind: "commit",
        says: |_| {
            t!("The coordinator logs its decision before it sends it, so that it repeats the same decision after a crash.").into()
        },
    },
];

/// The textbook term for each rule.
pub(super) const TERMS: &[(&str, &str)] = &[
    ("refuse", "Vote to abort"),
    ("no-request", "Unilateral abort"),
    ("all-yes", "Unanimous vote"),
    ("veto", "Global abort"),
    ("missing-vote", "Vote timeout"),
    ("resend", "Decision retransmission"),
    ("end", "End of transaction"),
    ("ask", "Decision request"),
    ("tell", "Decision reply"),
    ("recover", "Abort on recovery"),
    ("take-over", "Coordinator failover"),
    ("none-precommitted", "Termination with abort"),
    ("some-precommitted", "Termination with commit"),
    ("total-failure", "Recovery from total failure"),
];
