//! The named rules of the Byzantine generals, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/generals.md`.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::View;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

const GENERALS: &str =
    "Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982, section 4";
const TIMING: &str =
    "Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982, section 6";
const KINGS: &str = "Berman, Garay & Perry, Towards optimal distributed consensus, FOCS 1989";
const ALL_KINGS: &str = "Berman, Garay & Perry, Towards optimal distributed consensus, FOCS 1989; with two \
    rounds per phase: Berman & Garay, Asymptotically optimal distributed consensus, ICALP 1989";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const LATE: &Rule = Rule::new(text!("late"), View)
        .description("{Who} {who:ignores|ignore} a message that arrived after its round ended.")
        .source(TIMING)
        .narrated(true)
        .term("Round deadline")
        .cue(Cue::detection(
            "",
            "{Who} {who:ignores|ignore} a message that comes after its round.",
        ));

    pub(crate) const EXPOSE: &Rule = Rule::new(text!("expose"), View)
        .description(
            "{Who} {who:holds|hold} two conflicting orders signed by the commander: the commander \
             is a traitor.",
        )
        .source(GENERALS)
        .narrated(true)
        .term("Proof of equivocation")
        .cue(Cue::detection(
            "",
            "{Who} {who:holds|hold} two conflicting orders with the commander's signature.",
        ));

    pub(crate) const PROPOSE: &Rule = Rule::new(text!("propose"), View)
        .description(
            "{Who} {who:has|have} received at least n − m matching values and \
             {who:proposes|propose} that value.",
        )
        .source(KINGS)
        .narrated(true)
        .term("Phase king proposal");

    pub(crate) const OBEY_KING: &Rule = Rule::new(text!("obey-king"), View)
        .description(
            "{Who} {who:has|have} no strong majority and {who:adopts|adopt} the king's value.",
        )
        .source(ALL_KINGS)
        .narrated(true)
        .term("Tie-break by the king");
);
