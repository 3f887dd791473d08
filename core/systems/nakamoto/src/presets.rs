//! The presets of Nakamoto consensus.

use crate::spec::comparable::BESIDE;
use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// All its presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &MINING,
    &FORK,
    &SLOW_NETWORK,
    &PARTITION,
    &SHORT_BRANCH,
    &ATTACKER,
    &DOUBLE_SPEND,
    &SELFISH,
    &BESIDE,
];

const HOLDS: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[],
};

const NOT_FINAL: Expect = Expect {
    breaks: &["finality"],
    ..HOLDS
};

const MINING: Preset = Preset {
    name: "nakamoto-mining",
    title: "Mining",
    chapter: Chapter::Normal,
    story: "Four miners have 40, 30, 20 and 10 % of the power. Proof of work decides at random \
        which of them finds the next block.",
    watch: "In the long run, each miner's share of the blocks follows its power.",
    document: r#"
{
  "protocol": "nakamoto",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"power": [4, 3, 2, 1]},
  "until_ms": 100000
}"#,
    counterpart: None,
    expects: HOLDS,
};

const FORK: Preset = Preset {
    name: "nakamoto-fork",
    title: "A fork",
    chapter: Chapter::Normal,
    story: "Miners 0 and 1 each find a block before they hear of the other's. The next block \
        decides, by the longest-chain rule.",
    watch: "All miners end with 1.1 and 1.2, and 0.1 becomes stale.",
    document: r#"
{
  "protocol": "nakamoto",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"block_ms": 0},
  "script": [
    {"at_ms": 0, "do": "mine", "node": 0},
    {"at_ms": 5, "do": "mine", "node": 1},
    {"at_ms": 100, "do": "mine", "node": 1}
  ]
}"#,
    counterpart: None,
    expects: HOLDS,
};

const SLOW_NETWORK: Preset = Preset {
    name: "nakamoto-slow-network",
    title: "Mining on a slow network",
    chapter: Chapter::Timing,
    story: "The latency is half the block interval, so miners often extend an outdated tip. Each \
        fork leaves a stale block.",
    watch: "About a quarter of all blocks are stale, without any attacker.",
    document: r#"
{
  "protocol": "nakamoto",
  "nodes": 5,
  "latency": {"model": "constant", "ms": 500},
  "settings": {"confirmations": 6},
  "seed": 2,
  "until_ms": 100000
}"#,
    counterpart: None,
    expects: HOLDS,
};

const PARTITION: Preset = Preset {
    name: "nakamoto-partition",
    title: "Two chains in a partition",
    chapter: Chapter::Partitions,
    story: "Both sides of a network partition keep mining and confirming blocks. After it ends, \
        the longer chain wins.",
    watch: "Miners 0 and 1 drop three blocks, one of which was confirmed.",
    document: r#"
{
  "protocol": "nakamoto",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"block_ms": 0},
  "script": [
    {"do": "partition", "groups": [[0, 1], [2, 3]], "until_ms": 750},
    {"at_ms": 100, "do": "mine", "node": 0},
    {"at_ms": 200, "do": "mine", "node": 2},
    {"at_ms": 300, "do": "mine", "node": 1},
    {"at_ms": 400, "do": "mine", "node": 3},
    {"at_ms": 500, "do": "mine", "node": 0},
    {"at_ms": 600, "do": "mine", "node": 3},
    {"at_ms": 700, "do": "mine", "node": 2},
    {"at_ms": 800, "do": "mine", "node": 3}
  ]
}"#,
    counterpart: Some("nakamoto-short-branch"),
    expects: NOT_FINAL,
};

const SHORT_BRANCH: Preset = Preset {
    name: "nakamoto-short-branch",
    title: "A short branch",
    chapter: Chapter::Partitions,
    story: "Miner 3 misses four blocks, and then publishes one at height 1. By the longest-chain \
        rule, the others ignore it.",
    watch: "Block 3.1 is the newest, but no other miner moves to it.",
    document: r#"
{
  "protocol": "nakamoto",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"block_ms": 0},
  "script": [
    {"do": "cut", "to": 3, "until_ms": 450},
    {"at_ms": 100, "do": "mine", "node": 0},
    {"at_ms": 200, "do": "mine", "node": 1},
    {"at_ms": 300, "do": "mine", "node": 2},
    {"at_ms": 400, "do": "mine", "node": 0},
    {"at_ms": 500, "do": "mine", "node": 3}
  ]
}"#,
    counterpart: Some("nakamoto-partition"),
    expects: HOLDS,
};

const ATTACKER: Preset = Preset {
    name: "nakamoto-attacker",
    title: "A weak attacker",
    chapter: Chapter::Byzantine,
    story: "Miner 0 has 10 % of the power, and attempts a double spend whenever it finds a block. \
        The merchant waits for four confirmations.",
    watch: "The dashed secret branch falls behind the honest chain.",
    document: r#"
{
  "protocol": "nakamoto",
  "nodes": 5,
  "latency": {"model": "constant", "ms": 200},
  "settings": {"attacker_percent": 10, "confirmations": 4},
  "until_ms": 60000,
  "seed": 171,
  "script": [
    {"do": "corrupt", "node": 0, "behaviour": "double-spend", "give_up": 5}
  ]
}"#,
    counterpart: Some("nakamoto-double-spend"),
    expects: HOLDS,
};

const DOUBLE_SPEND: Preset = Preset {
    name: "nakamoto-double-spend",
    title: "A double spend",
    chapter: Chapter::BeyondTheBound,
    story: "Miner 3 pays a merchant, and spends the same coin in a secret branch. It publishes \
        that branch once the payment is confirmed and the branch is longer.",
    watch: "Blocks 3.1 to 3.4 undo the payment in block 0.1.",
    document: r#"
{
  "protocol": "nakamoto",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"block_ms": 0, "attacker": 3},
  "script": [
    {"do": "corrupt", "node": 3, "behaviour": "double-spend"},
    {"at_ms": 100, "do": "mine", "node": 3},
    {"at_ms": 200, "do": "mine", "node": 0},
    {"at_ms": 300, "do": "mine", "node": 1},
    {"at_ms": 400, "do": "mine", "node": 2},
    {"at_ms": 500, "do": "mine", "node": 3},
    {"at_ms": 600, "do": "mine", "node": 3},
    {"at_ms": 700, "do": "mine", "node": 3}
  ]
}"#,
    counterpart: Some("nakamoto-attacker"),
    expects: NOT_FINAL,
};

const SELFISH: Preset = Preset {
    name: "nakamoto-selfish",
    title: "Selfish mining",
    chapter: Chapter::BeyondTheBound,
    story: "Miner 3 has 40 % of the power. It withholds its blocks, and publishes them just in \
        time to make honest blocks stale.",
    watch: "In a long run, miner 3 gets about 48 % of the main chain.",
    document: r#"
{
  "protocol": "nakamoto",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"power": [2, 2, 2, 4], "attacker": 3},
  "until_ms": 400000,
  "seed": 27,
  "script": [
    {"do": "corrupt", "node": 3, "behaviour": "selfish"}
  ]
}"#,
    counterpart: Some("nakamoto-mining"),
    expects: NOT_FINAL,
};
