//! The presets of gossip.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// All gossip presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &PUSH,
    &PULL,
    &THOUSAND,
    &RESIDUE,
    &COUNTER,
    &REGISTER,
    &OR_SET,
    &TOMBSTONES,
    &OVERDRAFT,
    &crate::spec::comparable::BESIDE,
    &RUMOUR,
    &NAIVE_SET,
];

const HOLDS: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[],
};

const PUSH: Preset = Preset {
    name: "gossip-push",
    title: "Push gossip",
    chapter: Chapter::Normal,
    story: "One of 64 nodes has an update. In each round of anti-entropy, every node pushes its \
        state to a random peer.",
    watch: "The number of infected nodes doubles at first; the last few take longest.",
    document: r#"
{
  "protocol": "gossip",
  "seed": 7,
  "nodes": 64,
  "latency": {"model": "uniform", "min_ms": 60, "max_ms": 90},
  "settings": {"spread": "push"},
  "until_ms": 12000 }"#,
    counterpart: Some("gossip-rumour"),
    expects: HOLDS,
};

const PULL: Preset = Preset {
    name: "gossip-pull",
    title: "Pull gossip",
    chapter: Chapter::Normal,
    story: "In each round of anti-entropy, every node asks a random peer for its state. Once \
        most nodes have the update, almost every such call finds it.",
    watch: "The curve ends abruptly, without the long tail of push.",
    document: r#"
{
  "protocol": "gossip",
  "seed": 6,
  "nodes": 64,
  "latency": {"model": "uniform", "min_ms": 60, "max_ms": 90},
  "settings": {"spread": "pull"},
  "until_ms": 12000 }"#,
    counterpart: None,
    expects: HOLDS,
};

const RUMOUR: Preset = Preset {
    name: "gossip-rumour",
    title: "A rumour dies out",
    chapter: Chapter::BeyondTheBound,
    story: "In rumour mongering with k = 1, a node stops calling as soon as it reaches a peer \
        that has the update. This gossip is cheap, but ends too early for some.",
    watch: "About a fifth of the nodes never hear.",
    document: r#"
{
  "protocol": "gossip",
  "seed": 6,
  "nodes": 100,
  "latency": {"model": "uniform", "min_ms": 60, "max_ms": 90},
  "settings": {"spread": "rumour", "k": 1} }"#,
    counterpart: Some("gossip-push"),
    expects: Expect {
        breaks: &["eventual-delivery"],
        ..HOLDS
    },
};

const THOUSAND: Preset = Preset {
    name: "gossip-thousand",
    title: "A thousand nodes",
    chapter: Chapter::Normal,
    story: "Push-pull anti-entropy spreads one update to 1,000 nodes, although each makes only \
        one call in a round.",
    watch: "About eight rounds are enough.",
    document: r#"
{
  "protocol": "gossip",
  "nodes": 1000,
  "latency": {"model": "uniform", "min_ms": 60, "max_ms": 90},
  "settings": {"spread": "push-pull"},
  "until_ms": 2400 }"#,
    counterpart: None,
    expects: HOLDS,
};

const COUNTER: Preset = Preset {
    name: "gossip-counter",
    title: "A grow-only counter",
    chapter: Chapter::Normal,
    story: "Two nodes increment a counter concurrently. This CRDT has an entry for each node, \
        and a merge takes the maximum of each.",
    watch: "Both increments count, and neither counts twice.",
    document: r#"
{
  "protocol": "gossip",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"data_type": "g-counter", "period_ms": 0, "updates": 0},
  "script": [
    {"at_ms": 0, "do": "update", "node": 0, "op": "increment"},
    {"at_ms": 0, "do": "update", "node": 1, "op": "increment"},
    {"at_ms": 100, "do": "gossip", "node": 0, "to": 1},
    {"at_ms": 200, "do": "gossip", "node": 1, "to": 2}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const REGISTER: Preset = Preset {
    name: "gossip-register",
    title: "Last writer wins",
    chapter: Chapter::Normal,
    story: "Two nodes assign A and B concurrently. The Lamport timestamps have equal counters, \
        so the higher node number decides.",
    watch: "All nodes end with B, and A is lost.",
    document: r#"
{
  "protocol": "gossip",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"data_type": "lww-register", "period_ms": 0, "updates": 0},
  "script": [
    {"at_ms": 0, "do": "update", "node": 0, "op": "assign", "value": "A"},
    {"at_ms": 0, "do": "update", "node": 1, "op": "assign", "value": "B"},
    {"at_ms": 100, "do": "gossip", "node": 0, "to": 1},
    {"at_ms": 200, "do": "gossip", "node": 1, "to": 2}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const NAIVE_SET: Preset = Preset {
    name: "gossip-naive-set",
    title: "A plain set diverges",
    chapter: Chapter::BeyondTheBound,
    story: "Nodes 0 and 1 add A, and node 0 removes it. A plain set is not a CRDT: its value \
        depends on the order in which these operations arrive.",
    watch: "Nodes 0 and 2 see the same three updates, and disagree.",
    document: r#"
{
  "protocol": "gossip",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"data_type": "naive-set", "spread": "push", "period_ms": 0, "updates": 0},
  "script": [
    {"at_ms": 0, "do": "update", "node": 0, "op": "add", "value": "A"},
    {"at_ms": 0, "do": "update", "node": 1, "op": "add", "value": "A"},
    {"at_ms": 100, "do": "gossip", "node": 1, "to": 2},
    {"at_ms": 200, "do": "gossip", "node": 0, "to": 2},
    {"at_ms": 300, "do": "update", "node": 0, "op": "remove", "value": "A"},
    {"at_ms": 400, "do": "gossip", "node": 1, "to": 0},
    {"at_ms": 500, "do": "gossip", "node": 0, "to": 2}] }"#,
    counterpart: Some("gossip-or-set"),
    expects: Expect {
        breaks: &["strong-convergence"],
        ..HOLDS
    },
};

const OR_SET: Preset = Preset {
    name: "gossip-or-set",
    title: "An observed-remove set",
    chapter: Chapter::Normal,
    story: "Nodes 0 and 1 add A, and node 0 removes it. In this CRDT, each add has a unique tag, \
        and a remove affects only the tags that its node has seen.",
    watch: "Tag 1.1 survives: the concurrent add wins.",
    document: r#"
{
  "protocol": "gossip",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"data_type": "or-set", "spread": "push", "period_ms": 0, "updates": 0},
  "script": [
    {"at_ms": 0, "do": "update", "node": 0, "op": "add", "value": "A"},
    {"at_ms": 0, "do": "update", "node": 1, "op": "add", "value": "A"},
    {"at_ms": 100, "do": "gossip", "node": 1, "to": 2},
    {"at_ms": 200, "do": "gossip", "node": 0, "to": 2},
    {"at_ms": 300, "do": "update", "node": 0, "op": "remove", "value": "A"},
    {"at_ms": 400, "do": "gossip", "node": 1, "to": 0},
    {"at_ms": 500, "do": "gossip", "node": 0, "to": 2}] }"#,
    counterpart: Some("gossip-naive-set"),
    expects: HOLDS,
};

const TOMBSTONES: Preset = Preset {
    name: "gossip-tombstones",
    title: "A tombstone",
    chapter: Chapter::Normal,
    story: "Node 0 removes an element that node 1 also has. The CRDT keeps the tag as a \
        tombstone, so that a merge cannot bring the element back.",
    watch: "The struck-out tag spreads like any other update.",
    document: r#"
{
  "protocol": "gossip",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"data_type": "or-set", "period_ms": 0, "updates": 0},
  "script": [
    {"at_ms": 0, "do": "update", "node": 0, "op": "add", "value": "A"},
    {"at_ms": 100, "do": "gossip", "node": 0, "to": 1},
    {"at_ms": 200, "do": "update", "node": 0, "op": "remove", "value": "A"},
    {"at_ms": 300, "do": "gossip", "node": 0, "to": 1}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const OVERDRAFT: Preset = Preset {
    name: "gossip-overdraft",
    title: "An overdrawn account",
    chapter: Chapter::Normal,
    story: "A CRDT counter holds a balance of 10. Two nodes each see enough money, and withdraw \
        8 concurrently.",
    watch: "The replicas converge, on a negative balance.",
    document: r#"
{
  "protocol": "gossip",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"data_type": "pn-counter", "period_ms": 0, "updates": 0},
  "script": [
    {"at_ms": 0, "do": "update", "node": 0, "op": "increment", "amount": 10},
    {"at_ms": 100, "do": "gossip", "node": 0, "to": 1},
    {"at_ms": 200, "do": "update", "node": 0, "op": "decrement", "amount": 8},
    {"at_ms": 200, "do": "update", "node": 1, "op": "decrement", "amount": 8},
    {"at_ms": 300, "do": "gossip", "node": 0, "to": 1},
    {"at_ms": 400, "do": "gossip", "node": 1, "to": 2}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const RESIDUE: Preset = Preset {
    name: "gossip-residue",
    title: "A rumour, call by call",
    chapter: Chapter::Normal,
    story: "Rumour mongering with scripted calls: a node with the update is infective, until a \
        peer replies that it knew the update already.",
    watch: "Two nodes are still susceptible at the end: they are the residue.",
    document: r#"
{
  "protocol": "gossip",
  "nodes": 7,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"spread": "rumour", "k": 1, "period_ms": 0},
  "script": [
    {"at_ms": 100, "do": "gossip", "node": 0, "to": 1},
    {"at_ms": 200, "do": "gossip", "node": 0, "to": 2},
    {"at_ms": 200, "do": "gossip", "node": 1, "to": 3},
    {"at_ms": 300, "do": "gossip", "node": 0, "to": 1},
    {"at_ms": 300, "do": "gossip", "node": 1, "to": 4},
    {"at_ms": 300, "do": "gossip", "node": 2, "to": 3},
    {"at_ms": 300, "do": "gossip", "node": 3, "to": 0},
    {"at_ms": 400, "do": "gossip", "node": 4, "to": 2}] }"#,
    counterpart: None,
    expects: HOLDS,
};
