//! Deliberate bugs of the Byzantine generals, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// Only the orders of the last round count.
pub const LAST_ROUND: &str = "last-round";
/// A single majority is taken over all orders, instead of recursively by path.
pub const ALL_AT_ONCE: &str = "all-at-once";
/// Orders that arrived on different paths overwrite each other.
pub const MIXED_PATHS: &str = "mixed-paths";
/// A lieutenant relays a late order, although he has already relayed the default in its place.
pub const RELAYS_LATE: &str = "relays-late";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    LAST_ROUND,
    ALL_AT_ONCE,
    WITHOUT_OWN,
    MIXED_PATHS,
    NO_DEADLINE,
    KING_TOO_FEW,
    NEVER_FIRM,
    RELAYS_LATE,
];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// The order that a lieutenant received directly is left out of the majority.
    pub const WITHOUT_OWN: RemovableRule = RemovableRule::new("without-own", properties::IC2)
        .term("Majority of all orders")
        .counterexample(include_str!("../counterexamples/without-own.json"))
        .title("Leave the commander's order out of the majority")
        .rule(
            "A lieutenant takes the majority of the order that he received directly and the orders \
             that the others relayed.",
        )
        .omission(
            "{Who} counts only {count:# relayed order|# relayed orders}, and gets {result}. With \
             the {own} that he received directly, he would get {correct}.",
        )
        .source("Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982, section 3")
        .hint("Make one lieutenant a traitor who relays the opposite order.")
        .needs(&[settings::ALGORITHM.is(&["om"])]);

    /// A signed order is accepted in any round.
    pub const NO_DEADLINE: RemovableRule = RemovableRule::new("no-deadline", properties::IC1)
        .term("Round deadline")
        .counterexample(include_str!("../counterexamples/no-deadline.json"))
        .title("Accept a signed order in any round")
        .rule("An order with k signatures is accepted only until the end of round k.")
        .omission(
            "{Who} accepts {order} in round {round}, although it has only {count:# signature|# \
             signatures}.",
        )
        .source("Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982, section 6")
        .hint(
            "Use two traitors. The commander gives a second order only to his accomplice, who \
             reveals it to one lieutenant in the last round.",
        )
        .setup(r#"{ "settings": { "algorithm": "sm", "m": 2 } }"#)
        .needs(&[settings::ALGORITHM.is(&["sm"])]);

    /// Phase king runs one phase too few.
    pub const KING_TOO_FEW: RemovableRule = RemovableRule::new("king-too-few", properties::IC1)
        .term("One loyal king")
        .counterexample(include_str!("../counterexamples/king-too-few.json"))
        .title("Run only m phases for m traitors")
        .rule("Phase king runs m + 1 phases, so that at least one king is loyal.")
        .omission(
            "{Who} decides on {order} after only {m:# phase|# phases}. With m = {m}, every king so \
             far may have been a traitor.",
        )
        .source("Berman, Garay & Perry, Towards optimal distributed consensus, FOCS 1989")
        .hint("Make the first king a traitor who sends conflicting orders.")
        .setup(r#"{ "settings": { "algorithm": "king3" } }"#);

    /// A general adopts the king's value even with n − m proposals for another.
    pub const NEVER_FIRM: RemovableRule = RemovableRule::new("never-firm", properties::IC2)
        .term("Persistence of agreement")
        .counterexample(include_str!("../counterexamples/never-firm.json"))
        .title("Always adopt the king's value")
        .rule("A general who has n − m proposals for one value keeps it, whatever the king says.")
        .omission(
            "{Who} adopts {adopted} from the king, {king}, although {support} of {n} generals \
             proposed {own}.",
        )
        .source("Berman, Garay & Perry, Towards optimal distributed consensus, FOCS 1989")
        .hint("Make the last king a traitor who sends the opposite order.")
        .setup(r#"{ "settings": { "algorithm": "king3" } }"#)
        .needs(&[settings::ALGORITHM.is(&["king3"])]);
);
