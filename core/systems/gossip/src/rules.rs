//! The named rules of gossip, as traces and narration cite them.

use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(super) const DEMERS: &str = "Demers et al., Epidemic Algorithms, PODC, 1987";
pub(super) const SHAPIRO: &str =
    "Shapiro et al., Convergent and Commutative Replicated Data Types, 2011";
pub(super) const SHAPIRO_CRDT: &str =
    "Shapiro et al., Conflict-free Replicated Data Types, SSS, 2011";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const CALL: &Rule = Rule::new(text!("random-call"), Number)
        .description("{Who} {who:calls|call} a random peer.")
        .source(DEMERS)
        .narrated(true)
        .term("Random peer selection");

    pub(crate) const FEEDBACK: &Rule = Rule::new(text!("already-known"), Number)
        .description("{Who} already {who:knows|know} the rumour.")
        .source(DEMERS)
        .term("Feedback");

    pub(crate) const LOSE_INTEREST: &Rule = Rule::new(text!("lose-interest"), Number)
        .description(
            "{Who} {who:stops|stop} spreading the rumour, after calling a peer that knew it.",
        )
        .source(DEMERS)
        .narrated(true)
        .term("Loss of interest")
        .caption(text!("{Who} {who:stops|stop} spreading the rumour."));
);
