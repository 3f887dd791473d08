//! The named rules of Paxos, which traces and narration cite.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Number, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(super) const PAPER: &str = "Lamport, Paxos made simple, ACM SIGACT News 2001";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const ADOPT: &Rule = Rule::new(text!("adopt"), Number)
        .description(
            "{Who} {who:adopts|adopt} {value}, which an acceptor reports from ballot {round}.",
        )
        .source(PAPER)
        .narrated(true)
        .term("Value adoption")
        .caption(text!("{who} must adopt {value}, accepted earlier."));

    pub(crate) const FREE: &Rule = Rule::new(text!("free"), View)
        .description("{Who} {who:has|have} promises from a quorum, and none reports a value.")
        .source(PAPER)
        .narrated(true)
        .term("Free choice of value");

    pub(crate) const GAP: &Rule = Rule::new(text!("gap"), Number)
        .description("{Who} {who:fills|fill} the gap in slot {slot} with a no-op.")
        .source(PAPER)
        .narrated(true)
        .term("Gap filling");

    pub(crate) const RETRY: &Rule = Rule::new(text!("retry"), View)
        .description("{Who} {who:has|have} no decision, and {who:tries|try} again.")
        .source(PAPER)
        .narrated(true)
        .term("Ballot retry")
        .cue(Cue::detection(
            "{Who} {who:has|have} no quorum of answers yet.",
            "Timeout. {Who} {who:tries|try} again with a higher ballot.",
        ));

    pub(crate) const DEPOSED: &Rule = Rule::new(text!("deposed"), View)
        .description("{Who} {who:learns|learn} of ballot {round} and no longer {who:leads|lead}.")
        .source(PAPER)
        .narrated(true)
        .term("Preemption");
);
