//! Deliberate bugs of the FLP vote, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::properties;
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// A process proposes a value that fewer than a majority reported.
pub const HALF_IS_ENOUGH: &str = "half-is-enough";

/// The names of all these bugs.
pub const ALL: &[&str] = &[HALF_IS_ENOUGH, COUNTS_LATE, ADOPTS_NOTHING];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A process keeps its own value although it received a proposal for another.
    pub const ADOPTS_NOTHING: RemovableRule =
        RemovableRule::new("adopts-nothing", properties::AGREEMENT)
            .term("Value adoption")
            .counterexample(include_str!("../counterexamples/adopts-nothing.json"))
            .title("Ignore a proposal that is too rare to decide")
            .rule(
                "A process that receives even one proposal for a value adopts it, because another \
                 process may have decided it.",
            )
            .omission(
                "{Who} has {count:# proposal|# proposals} for {value} in round {round}, but keeps \
                 its value {own}.",
            )
            .source("Ben-Or, Another advantage of free choice, PODC 1983")
            .hint(
                "Let one process decide while the others see only one proposal for that value. \
                 Delay messages, or try several seeds.",
            );

    /// A message of an earlier phase counts in the current one.
    pub const COUNTS_LATE: RemovableRule = RemovableRule::new("counts-late", properties::AGREEMENT)
        .term("Communication-closed rounds")
        .counterexample(include_str!("../counterexamples/counts-late.json"))
        .title("Count messages of earlier phases")
        .rule("A message counts only in the round and phase for which it was sent.")
        .omission(
            "{Who} is in phase {phase} of round {round}, and counts a message that {from} sent for \
             phase {old_phase} of round {old_round}.",
        )
        .source("Ben-Or, Another advantage of free choice, PODC 1983")
        .hint(
            "Delay or duplicate messages, so that an old report arrives while a process waits for \
             proposals.",
        );
);
