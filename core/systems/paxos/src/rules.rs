//! The named rules of Paxos, as traces and narration cite them, and why it has two phases.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::model::protocol::About::{Number, View};
use quorumscope_engine::shared::rules::rules;
use quorumscope_engine::{t, text};

pub(super) const PAPER: &str = "Lamport, Paxos made simple, ACM SIGACT News 2001";

rules! {
    ADOPT = text!("adopt"), "{Who} {who:adopts|adopt} {value}, which an acceptor reports from ballot {round}.", PAPER, Number, told;
    FREE = text!("free"), "{Who} {who:has|have} promises from a quorum, and none reports a value.", PAPER, View, told;
    GAP = text!("gap"), "{Who} {who:fills|fill} the gap in slot {slot} with a no-op.", PAPER, Number, told;
    RETRY = text!("retry"), "{Who} {who:has|have} no decision, and {who:tries|try} again.", PAPER, View, told;
    DEPOSED = text!("deposed"), "{Who} {who:learns|learn} of ballot {round} and no longer {who:leads|lead}.", PAPER, View, told;
}

pub(super) const REASONS: &[Reason] = &[
    Reason {
        kind: "prepare",
        says: |_| {
            t!("The first phase shuts out lower ballots, and finds out whether a value may already be chosen.").into()
        },
    },
    Reason {
        kind: "accept",
        says: |_| {
            t!("A value is chosen once a quorum has accepted it in one ballot. No node knows that until the replies arrive.").into()
        },
    },
];

/// The textbook term for each rule.
pub(super) const TERMS: &[(&str, &str)] = &[
    ("adopt", "Value adoption"),
    ("free", "Free choice of value"),
    ("gap", "Gap filling"),
    ("retry", "Ballot retry"),
    ("deposed", "Preemption"),
];
