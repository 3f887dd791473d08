//! The presets of Chord.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// All Chord presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &LOOKUP,
    &NO_FINGERS,
    &EXAM,
    &JOIN,
    &REPAIR,
    &FAILURES,
    &LOST_SUCCESSOR,
    &DEAD_JOINER,
];

const HOLDS: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[],
};

const LOOKUP: Preset = Preset {
    name: "chord-lookup",
    title: "A lookup with finger tables",
    chapter: Chapter::Normal,
    story: "N8 looks up key 54 in a distributed hash table. Each node on the way chooses the entry \
        of its finger table that is closest before the key, until N51 finds that its successor \
        is the owner.",
    watch: "Three hops, each shorter than the last.",
    document: r#"
{
  "protocol": "chord",
  "nodes": 10,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"ids": [1, 8, 14, 21, 32, 38, 42, 48, 51, 56], "keys": [10, 24, 30, 38, 54],
    "lookups": 0, "stabilize_ms": 0},
  "script": [
    {"at_ms": 0, "do": "lookup", "node": 1, "key": 54}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const NO_FINGERS: Preset = Preset {
    name: "chord-no-fingers",
    title: "A lookup without fingers",
    chapter: Chapter::Normal,
    story: "Without a finger table, the lookup of key 54 goes from successor to successor. The \
        answer is the same, but the path grows linearly with the ring.",
    watch: "Eight hops instead of three.",
    document: r#"
{
  "protocol": "chord",
  "nodes": 10,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"ids": [1, 8, 14, 21, 32, 38, 42, 48, 51, 56], "fingers": false,
    "lookups": 0, "stabilize_ms": 0},
  "script": [
    {"at_ms": 0, "do": "lookup", "node": 1, "key": 54}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const EXAM: Preset = Preset {
    name: "chord-exam",
    title: "Two recursive lookups",
    chapter: Chapter::Normal,
    story: "A textbook exercise on a circle of 32 identifiers: N1 looks up key 26, and then N28 \
        looks up key 12. In a recursive lookup, each node consults its finger table and forwards \
        the request.",
    watch: "The second lookup passes 0.",
    document: r#"
{
  "protocol": "chord",
  "nodes": 9,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"ids": [1, 4, 9, 11, 14, 18, 20, 21, 28], "bits": 5, "routing": "recursive",
    "lookups": 0, "stabilize_ms": 0},
  "script": [
    {"at_ms": 0, "do": "lookup", "node": 0, "key": 26},
    {"at_ms": 100, "do": "lookup", "node": 8, "key": 12}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const JOIN: Preset = Preset {
    name: "chord-join",
    title: "A node joins",
    chapter: Chapter::Normal,
    story: "N26 joins the identifier circle between N21 and N32. Its own stabilization tells N32 \
        about it, and N21 learns of it only when it stabilizes too.",
    watch: "Key 24 moves to N26, and key 30 stays.",
    document: r#"
{
  "protocol": "chord",
  "nodes": 11,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"ids": [1, 8, 14, 21, 26, 32, 38, 42, 48, 51, 56], "outside": [4], "keys": [24, 30],
    "lookups": 0, "stabilize_ms": 0},
  "script": [
    {"at_ms": 0, "do": "join", "node": 4},
    {"at_ms": 200, "do": "stabilize", "node": 4},
    {"at_ms": 400, "do": "stabilize", "node": 3}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const REPAIR: Preset = Preset {
    name: "chord-repair",
    title: "Stabilization repairs the ring",
    chapter: Chapter::Crashes,
    story: "N21 crashes. When N8 stabilizes, it gets no answer and takes the next entry of its \
        successor list.",
    watch: "N8 drops N21 and takes N32.",
    document: r#"
{
  "protocol": "chord",
  "nodes": 5,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"ids": [8, 21, 32, 42, 56], "lookups": 0, "stabilize_ms": 0},
  "script": [
    {"at_ms": 0, "do": "crash", "node": 1},
    {"at_ms": 100, "do": "stabilize", "node": 0}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const FAILURES: Preset = Preset {
    name: "chord-failures",
    title: "Three neighbours crash",
    chapter: Chapter::Crashes,
    story: "N14, N21 and N32 crash at once. N8 has a successor list of four nodes, so its lookup of \
        key 30 still reaches N38, and stabilization repairs the ring.",
    watch: "The red successor arrow of N8 moves on until it reaches a live node.",
    document: r#"
{
  "protocol": "chord",
  "nodes": 10,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"ids": [1, 8, 14, 21, 32, 38, 42, 48, 51, 56], "successors": 4,
    "lookups": 0, "stabilize_ms": 300},
  "script": [
    {"at_ms": 0, "do": "crash", "node": 2},
    {"at_ms": 0, "do": "crash", "node": 3},
    {"at_ms": 0, "do": "crash", "node": 4},
    {"at_ms": 0, "do": "lookup", "node": 1, "key": 30}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const LOST_SUCCESSOR: Preset = Preset {
    name: "chord-lost-successor",
    title: "A new member loses its successor",
    chapter: Chapter::Crashes,
    story: "N26 joins, and its successor N32 crashes before any other node points to N26. It has \
        copied a successor list when joining, so it stays connected.",
    watch: "N26 drops N32 and takes N38.",
    document: r#"
{
  "protocol": "chord",
  "nodes": 11,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"ids": [1, 8, 14, 21, 26, 32, 38, 42, 48, 51, 56], "outside": [4],
    "lookups": 0, "stabilize_ms": 0},
  "script": [
    {"at_ms": 0, "do": "join", "node": 4},
    {"at_ms": 150, "do": "crash", "node": 5},
    {"at_ms": 200, "do": "stabilize", "node": 4},
    {"at_ms": 400, "do": "stabilize", "node": 3}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const DEAD_JOINER: Preset = Preset {
    name: "chord-dead-joiner",
    title: "A new member crashes",
    chapter: Chapter::Crashes,
    story: "N26 joins, notifies N32 and crashes. N21, whose successor list has one entry, hears of \
        N26 and queries it before adopting it.",
    watch: "N21 gets no answer and keeps N32.",
    document: r#"
{
  "protocol": "chord",
  "nodes": 11,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"ids": [1, 8, 14, 21, 26, 32, 38, 42, 48, 51, 56], "outside": [4], "successors": 1,
    "lookups": 0, "stabilize_ms": 0},
  "script": [
    {"at_ms": 0, "do": "join", "node": 4},
    {"at_ms": 200, "do": "stabilize", "node": 4},
    {"at_ms": 300, "do": "crash", "node": 4},
    {"at_ms": 400, "do": "stabilize", "node": 3}] }"#,
    counterpart: None,
    expects: HOLDS,
};
