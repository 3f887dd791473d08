//! The rules that the setting `broken` can remove from Nakamoto consensus.

use super::flaw;
use super::rules::NAKAMOTO;
use quorumscope_engine::model::removable::RemovableRule;

pub(super) const RULES: &[RemovableRule] = &[
    RemovableRule::new(flaw::NEVER_SWITCH, "agreement")
        .term("Chain reorganization")
        .counterexample(include_str!("../counterexamples/never-switch.json"))
        .title("Never switch branches")
        .rule("A miner moves to a longer chain, even if it must drop blocks of its own chain.")
        .omission(
            "{Who} has another branch of height {height}, but stays on its own, of height {own}.",
        )
        .source(NAKAMOTO)
        .hint("Let two miners find a block at the same time, and then let both go on.")
        .faults(&["partitions"]),
    RemovableRule::new(flaw::NO_FETCH, "agreement")
        .term("Requesting missed blocks")
        .counterexample(include_str!("../counterexamples/no-fetch.json"))
        .title("Never fetch a missing block")
        .rule("A miner that lacks the parent of a block asks the sender for it.")
        .omission("{Who} lacks block {block}, and does not ask {from} for it.")
        .source(NAKAMOTO)
        .hint("Make a miner miss one block, and then let all go on.")
        .faults(&["partitions"]),
    RemovableRule::new(flaw::NEWEST_WINS, "finality")
        .term("Longest-chain rule")
        .counterexample(include_str!("../counterexamples/newest-wins.json"))
        .title("Follow the newest block")
        .rule("A miner never leaves its chain for a shorter one.")
        .omission(
            "{Who} moves to a new block of height {height}, although its tip has height {own}.",
        )
        .source(NAKAMOTO)
        .hint("Cut one miner off for several blocks, and then let it find the next.")
        .faults(&["partitions"]),
];
