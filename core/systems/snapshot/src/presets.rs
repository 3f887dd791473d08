//! The presets of snapshots.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// All snapshot presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &IN_FLIGHT,
    &BANK,
    &TOKEN,
    &NEVER_OCCURRED,
    &NO_FIFO,
    &TWO_INITIATORS,
    &RING,
    &LOST_MARKER,
    &NAIVE_LOSES,
    &NAIVE_CREATES,
];

const HOLDS: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[],
};

const IN_FLIGHT: Preset = Preset {
    name: "snapshot-in-flight",
    title: "A transfer in flight",
    chapter: Chapter::Normal,
    story: "Node 0 starts a Chandy-Lamport snapshot while $10 is on its way to it. That money is in \
        neither recorded balance. It arrives before the marker on its channel, so it becomes channel \
        state, and the total is right.",
    watch: "The cut in the diagram crosses the transfer.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"transfers": 0, "snapshot_ms": 0},
  "script": [
    {"at_ms": 0, "do": "transfer", "node": 1, "to": 0, "amount": 10},
    {"at_ms": 5, "do": "snapshot", "node": 0}] }"#,
    counterpart: Some("snapshot-naive-loses"),
    expects: HOLDS,
};

const BANK: Preset = Preset {
    name: "snapshot-bank",
    title: "A snapshot of a running bank",
    chapter: Chapter::Normal,
    story: "Three nodes with $100 each make random transfers. At 100 ms, node 0 starts a Chandy-Lamport \
        snapshot. No transfer waits for it, and it still records exactly $300.",
    watch: "The recorded total reaches $300 with any random seed.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "uniform", "min_ms": 10, "max_ms": 60} }"#,
    counterpart: None,
    expects: HOLDS,
};

const TOKEN: Preset = Preset {
    name: "snapshot-token",
    title: "The token is in the channel",
    chapter: Chapter::Normal,
    story: "Two nodes pass a single token, here $1, as in the first example of Chandy and Lamport's \
        paper. Both record that they do not have it. Only the channel state shows that it still \
        exists.",
    watch: "Both recorded balances are $0.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "constant", "ms": 10},
  "nodes": 2,
  "settings": {"balances": [1, 0], "transfers": 0, "snapshot_ms": 0},
  "script": [
    {"at_ms": 0, "do": "transfer", "node": 0, "to": 1, "amount": 1},
    {"at_ms": 5, "do": "snapshot", "node": 1}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const NEVER_OCCURRED: Preset = Preset {
    name: "snapshot-never-occurred",
    title: "A recorded state that never occurred",
    chapter: Chapter::Timing,
    story: "The snapshot records $100 at node 0 and $80 at node 1, with $20 in flight. The system was \
        never in that state: node 0 paid before node 1 did. It is still a consistent cut, because \
        the two payments were concurrent.",
    watch: "The transfer from node 0 waits behind the slow marker on its FIFO channel.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "constant", "ms": 10},
  "nodes": 2,
  "settings": {"transfers": 0, "snapshot_ms": 0},
  "script": [
    {"at_ms": 0, "do": "slow", "from": 0, "to": 1, "kinds": ["marker"], "extra_ms": 30},
    {"at_ms": 0, "do": "snapshot", "node": 0},
    {"at_ms": 1, "do": "transfer", "node": 0, "to": 1, "amount": 10},
    {"at_ms": 2, "do": "transfer", "node": 1, "to": 0, "amount": 20}] }"#,
    counterpart: Some("snapshot-no-fifo"),
    expects: HOLDS,
};

const NO_FIFO: Preset = Preset {
    name: "snapshot-no-fifo",
    title: "Chandy-Lamport without FIFO channels",
    chapter: Chapter::BeyondTheBound,
    story: "Without FIFO channels, a transfer overtakes the marker. Node 1 counts $10 that node 0 has \
        counted too, so this is no consistent cut.",
    watch: "The snapshot records $210 of $200.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "constant", "ms": 10},
  "nodes": 2,
  "fifo": false,
  "settings": {"transfers": 0, "snapshot_ms": 0},
  "script": [
    {"at_ms": 0, "do": "slow", "from": 0, "to": 1, "kinds": ["marker"], "extra_ms": 30},
    {"at_ms": 0, "do": "snapshot", "node": 0},
    {"at_ms": 1, "do": "transfer", "node": 0, "to": 1, "amount": 10},
    {"at_ms": 2, "do": "transfer", "node": 1, "to": 0, "amount": 20}] }"#,
    counterpart: Some("snapshot-never-occurred"),
    expects: Expect {
        breaks: &["consistent-cut", "conservation"],
        ..HOLDS
    },
};

const TWO_INITIATORS: Preset = Preset {
    name: "snapshot-two-initiators",
    title: "Two nodes start the same snapshot",
    chapter: Chapter::Normal,
    story: "Nodes 0 and 2 start the same Chandy-Lamport snapshot at once. Each node records only once, \
        so there is still one marker for each channel, and one consistent cut.",
    watch: "Two channels have money in their state.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"transfers": 0, "snapshot_ms": 0},
  "script": [
    {"at_ms": 0, "do": "snapshot", "node": 0},
    {"at_ms": 0, "do": "snapshot", "node": 2},
    {"at_ms": 5, "do": "transfer", "node": 1, "to": 0, "amount": 10},
    {"at_ms": 6, "do": "transfer", "node": 1, "to": 2, "amount": 20}] }"#,
    counterpart: Some("snapshot-lost-marker"),
    expects: HOLDS,
};

const RING: Preset = Preset {
    name: "snapshot-ring",
    title: "A snapshot on a ring",
    chapter: Chapter::Normal,
    story: "Each of four nodes has a channel only to the next. The marker of the Chandy-Lamport snapshot \
        travels around the ring, so it takes four message delays.",
    watch: "Node 0 records its one incoming channel until the marker returns.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "constant", "ms": 10},
  "nodes": 4,
  "settings": {"topology": "ring", "transfers": 0, "snapshot_ms": 0},
  "script": [
    {"at_ms": 0, "do": "snapshot", "node": 0},
    {"at_ms": 25, "do": "transfer", "node": 3, "to": 0, "amount": 10}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const LOST_MARKER: Preset = Preset {
    name: "snapshot-lost-marker",
    title: "A marker is lost",
    chapter: Chapter::Omissions,
    story: "The channel from node 0 to node 2 fails. A Chandy-Lamport snapshot needs a marker on every \
        channel and never retransmits one, so it does not terminate.",
    watch: "Node 2 records the channel from node 0 forever.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"transfers": 0, "snapshot_ms": 0},
  "script": [
    {"at_ms": 0, "do": "cut", "from": 0, "to": 2},
    {"at_ms": 0, "do": "snapshot", "node": 0}] }"#,
    counterpart: Some("snapshot-two-initiators"),
    expects: Expect {
        breaks: &["termination"],
        ..HOLDS
    },
};

const NAIVE_LOSES: Preset = Preset {
    name: "snapshot-naive-loses",
    title: "A naive snapshot loses money",
    chapter: Chapter::BeyondTheBound,
    story: "The naive algorithm asks each node for its balance while $10 is in flight. That happens to \
        be a consistent cut, but without channel state the money is missing.",
    watch: "The snapshot records $290 of $300.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "naive", "transfers": 0, "snapshot_ms": 0},
  "script": [
    {"at_ms": 0, "do": "transfer", "node": 1, "to": 0, "amount": 10},
    {"at_ms": 5, "do": "snapshot", "node": 0}] }"#,
    counterpart: Some("snapshot-in-flight"),
    expects: Expect {
        breaks: &["conservation"],
        ..HOLDS
    },
};

const NAIVE_CREATES: Preset = Preset {
    name: "snapshot-naive-creates",
    title: "A naive snapshot creates money",
    chapter: Chapter::BeyondTheBound,
    story: "Node 1 records its balance and then pays node 2, which the request to record has not reached \
        yet. The snapshot has a receipt without its sending, so it is no consistent cut.",
    watch: "The snapshot records $310 of $300.",
    document: r#"
{
  "protocol": "snapshot",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "naive", "transfers": 0, "snapshot_ms": 0},
  "script": [
    {"at_ms": 0, "do": "slow", "from": 0, "to": 2, "kinds": ["record"], "extra_ms": 50},
    {"at_ms": 0, "do": "snapshot", "node": 0},
    {"at_ms": 15, "do": "transfer", "node": 1, "to": 2, "amount": 10}] }"#,
    counterpart: Some("snapshot-in-flight"),
    expects: Expect {
        breaks: &["consistent-cut", "conservation"],
        ..HOLDS
    },
};
