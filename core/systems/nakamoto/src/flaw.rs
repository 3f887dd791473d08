//! Deliberate bugs of Nakamoto consensus. The setting `broken` enables at most one.

use crate::rules::NAKAMOTO;
use crate::spec::properties;
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs that the setting `broken` offers, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A miner only extends its tip, and never changes to another branch.
    pub(crate) const NEVER_SWITCH: RemovableRule =
        RemovableRule::new("never-switch", properties::AGREEMENT)
            .term("Chain reorganization")
            .counterexample(include_str!("../counterexamples/never-switch.json"))
            .title("Never switch branches")
            .rule("A miner moves to a longer chain, even if it must drop blocks of its own chain.")
            .omission(
                "{Who} has another branch of height {height}, but stays on its own, of height \
                 {own}.",
            )
            .source(NAKAMOTO)
            .hint("Let two miners find a block at the same time, and then let both go on.")
            .faults(&["partitions"]);

    /// A miner never sends `get-block`.
    pub(crate) const NO_FETCH: RemovableRule =
        RemovableRule::new("no-fetch", properties::AGREEMENT)
            .term("Requesting missed blocks")
            .counterexample(include_str!("../counterexamples/no-fetch.json"))
            .title("Never fetch a missing block")
            .rule("A miner that lacks the parent of a block asks the sender for it.")
            .omission("{Who} lacks block {block}, and does not ask {from} for it.")
            .source(NAKAMOTO)
            .hint("Make a miner miss one block, and then let all go on.")
            .faults(&["partitions"]);

    /// Any new block becomes the tip, however low it is.
    pub(crate) const NEWEST_WINS: RemovableRule =
        RemovableRule::new("newest-wins", properties::FINALITY)
            .term("Longest-chain rule")
            .counterexample(include_str!("../counterexamples/newest-wins.json"))
            .title("Follow the newest block")
            .rule("A miner never leaves its chain for a shorter one.")
            .omission(
                "{Who} moves to a new block of height {height}, although its tip has height {own}.",
            )
            .source(NAKAMOTO)
            .hint("Cut one miner off for several blocks, and then let it find the next.")
            .faults(&["partitions"]);
);
