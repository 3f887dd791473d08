//! The named rules of the FLP vote, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/vote.md`.

use quorumscope_engine::model::protocol::About::View;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

const COIN: &str = "Ben-Or, Another advantage of free choice, PODC 1983";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const TOSS: &Rule = Rule::new(text!("toss"), View)
        .description("{Who} {who:receives|receive} no proposed value and {who:tosses|toss} a coin.")
        .source(COIN)
        .narrated(true)
        .term("Coin toss");
);
