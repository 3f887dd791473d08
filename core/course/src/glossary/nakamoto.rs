//! Terms of Nakamoto consensus.

use super::Term;
use quorumscope_engine::text;

pub(super) const TERMS: &[Term] = &[
    Term {
        id: "longest-chain-rule",
        name: text!("Longest-chain rule"),
        synonyms: text!("Nakamoto consensus"),
        definition: "Each miner extends the longest chain of blocks that it knows. Of equally \
                     long chains, it keeps the one that it saw first.",
        source: "Nakamoto, Bitcoin, 2008",
        preset: Some("nakamoto-short-branch"),
        chapter: Some("nakamoto"),
    },
    Term {
        id: "stale-block",
        name: text!("Stale block"),
        synonyms: text!("orphaned block"),
        definition: "A valid block outside the main chain. When two blocks have the same parent, \
                     the chain forks, and only one branch can stay.",
        source: "Decker & Wattenhofer, Information Propagation in the Bitcoin Network, 2013",
        preset: Some("nakamoto-fork"),
        chapter: Some("nakamoto"),
    },
    Term {
        id: "chain-reorganization",
        name: text!("Chain reorganization"),
        synonyms: text!("reorg"),
        definition: "A miner's move to another branch, which drops the last blocks of its chain. \
                     Their number is its depth.",
        source: "Nakamoto, Bitcoin, 2008",
        preset: Some("nakamoto-partition"),
        chapter: Some("nakamoto"),
    },
    Term {
        id: "block-confirmation",
        name: text!("Block confirmation"),
        synonyms: text!("probabilistic finality"),
        definition: "A block has one confirmation, and one more for each block above it. Each \
                     makes it less likely to be dropped, but none makes it final.",
        source: "Rosenfeld, Analysis of Hashrate-Based Double-Spending, 2014",
        preset: Some("nakamoto-partition"),
        chapter: Some("nakamoto"),
    },
    Term {
        id: "double-spend",
        name: text!("Double spend"),
        synonyms: text!("double spending"),
        definition: "An attacker pays with a coin, and then replaces that payment's block by a \
                     longer branch, in which it spends the coin otherwise.",
        source: "Rosenfeld, Analysis of Hashrate-Based Double-Spending, 2014",
        preset: Some("nakamoto-double-spend"),
        chapter: Some("nakamoto"),
    },
    Term {
        id: "selfish-mining",
        name: text!("Selfish mining"),
        synonyms: text!("selfish miner"),
        definition: "A miner withholds its blocks, and publishes them when that makes honest \
                     blocks stale. Its share of the chain can then exceed its share of the power.",
        source: "Eyal & Sirer, Majority Is Not Enough, 2014",
        preset: Some("nakamoto-selfish"),
        chapter: Some("nakamoto"),
    },
];
