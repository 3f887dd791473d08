//! The named rules of HotStuff, as traces and narration cite them, and why it has a collector.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::model::protocol::About::{Number, Request, View};
use quorumscope_engine::shared::rules::rules;
use quorumscope_engine::{t, text};

const CLIENTS: &str = "Yin et al., PODC 2019, section 4";
const PACEMAKER: &str = "The Diem Team, DiemBFT v4, 2021 (the pacemaker)";

rules! {
    SEND_REQUEST = text!("ask"), "{Who} sends its request to all replicas, since any of them may lead next.", CLIENTS, Request;
    RESEND_REQUEST = text!("ask-again"), "{Who} has no result yet, and sends its request to all replicas again.", CLIENTS, Request;
    ACCEPT_REPLY = text!("accept-reply"), "{Who} has the same result from enough replicas, so at least one honest one gave it.", CLIENTS, Request;
    RESEND_REPLY = text!("resend-reply"), "{Who} executed the request before, and sends the stored reply again.", CLIENTS, Request;
    PROPOSE = text!("propose"), "{Who}, as leader of view {round}, proposes a block that extends its high QC.", "Yin et al., PODC 2019, Algorithm 2, lines 3 to 6", Number;
    FORK = text!("fork"), "{Who} {who:ignores|ignore} {who:its|their} high QC, and {who:builds|build} the block of view {round} on an older one.", "Niu et al., INFOCOM 2021 (the forking attack)", Number, told;
    SAFE_NODE = text!("safe-node"), "{Who} votes for the block of view {round}: a correct replica does so if the block extends its lock, or carries a QC that is newer than its lock.", "Yin et al., PODC 2019, Algorithm 1, lines 25 to 27", Number;
    REFUSE = text!("refuse"), "{Who} {who:refuses|refuse} the proposal: {who:it is|they are} locked on the block of view {round}[, with {value}], which the proposal abandons without a newer QC.", "Yin et al., PODC 2019, Algorithm 1, lines 25 to 27", Number, told;
    SECOND_PROPOSAL = text!("second-proposal"), "{Who} {who:ignores|ignore} a second block for view {round}: {who:it has|they have} voted in that view.", "Yin et al., PODC 2019, Algorithm 4, line 17", Number, told;
    DECIDE = text!("decide"), "{Who} commits the block of view {round} on its last QC, with all its ancestors.", "Yin et al., PODC 2019, Algorithm 2, lines 31 to 34", Number;
    CHAIN = text!("chain"), "{Who} commits the block of view {round}: it heads a long enough chain of certified blocks from consecutive views.", "Yin et al., PODC 2019, Algorithm 4, lines 10 to 15", Number;
    GAP = text!("gap"), "{Who} {who:leaves|leave} the block of view {round} uncommitted: the certified blocks after it are not from consecutive views.", "Yin et al., PODC 2019, Algorithm 4, line 10", Number, told;
    TIME_OUT = text!("time-out"), "{Who} has waited too long in view {round}, and asks all replicas for the next leader.", PACEMAKER, View;
    JOIN = text!("join"), "{Who} hears that {weak:one replica asks|# replicas ask} for view {round}, at least one of them correct, and asks for it too.", PACEMAKER, View;
    NEXT_VIEW = text!("next-view"), "{Who} hears that {quorum:one replica asks|# replicas ask} for view {round}: on this timeout certificate, it sends that view's leader its high QC.", PACEMAKER, View;
    CATCH_UP = text!("catch-up"), "{Who} hears from a replica with a shorter log, and sends it the QC of view {round}.", "Yin et al., PODC 2019, section 4.2, leaves the catch-up open; this form is ours", View;
    OUT_OF_TURN = text!("out-of-turn"), "{Who} {who:ignores|ignore} a block for view {round}: its proposer does not lead that view.", "Yin et al., PODC 2019, Algorithm 2, line 8", Number, told;
    INVALID = text!("invalid"), "{Who} {who:rejects|reject} the block of view {round}: a request in it lacks its client's signature.", "Cachin et al., CRYPTO 2001 (external validity)", Number, told;
}

/// The textbook term for each rule.
pub(super) const TERMS: &[(&str, &str)] = &[
    ("ask", "Request"),
    ("ask-again", "Request retransmission"),
    ("accept-reply", "Reply certificate"),
    ("resend-reply", "Reply retransmission"),
    ("propose", "Block proposal"),
    ("fork", "Forking attack"),
    ("safe-node", "Voting rule"),
    ("refuse", "Locking rule"),
    ("second-proposal", "One vote per view"),
    ("decide", "Decide phase"),
    ("chain", "Commit rule"),
    ("gap", "Consecutive views"),
    ("time-out", "View timeout"),
    ("join", "Timeout amplification"),
    ("next-view", "View synchronization"),
    ("catch-up", "Catch-up reply"),
    ("out-of-turn", "Proposer check"),
    ("invalid", "Validity check"),
];

/// Why chained HotStuff sends its two kinds of message as it does.
pub(super) const REASONS: &[Reason] = &[
    Reason {
        kind: "proposal",
        says: |_| {
            t!(
                "Each proposal carries the QC of the block before it. So one round of votes is the \
                first phase of one block, and a later phase of its ancestors."
            )
            .into()
        },
    },
    Reason {
        kind: "vote",
        says: |run| {
            t!(
                "Votes go to one collector, not to everybody. It combines {quorum} of them into a \
                    quorum certificate (QC), which proves to the others that a quorum has voted.",
                quorum = run.votes().quorum
            )
        },
    },
];
