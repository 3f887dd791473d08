//! The presets of mutual exclusion.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// All presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &CONTENTION,
    &CENTRAL,
    &TOKEN_RING,
    &LAMPORT,
    &NO_FIFO,
    &RICART_AGRAWALA,
    &MAEKAWA,
    &DEADLOCK,
    &PAUSED_CLIENT,
];

const HOLDS: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[],
};

const CONTENTION: Preset = Preset {
    name: "mutex-contention",
    title: "Five nodes compete for one lock",
    chapter: Chapter::Normal,
    story: "Every node wants the critical section twice. With Ricart-Agrawala, it asks all others, \
        and enters when all have replied.",
    watch: "Nodes enter in the order of their timestamps. Choose another algorithm, and compare the messages per entry.",
    document: r#"
{
  "protocol": "mutex",
  "nodes": 5,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "ricart-agrawala", "entries": 2, "gap_ms": 80} }"#,
    counterpart: None,
    expects: HOLDS,
};

const CENTRAL: Preset = Preset {
    name: "mutex-central",
    title: "A central lock server",
    chapter: Chapter::Normal,
    story: "The server grants the critical section to node 1 and queues node 2. Each entry takes \
        three messages: request, grant and release.",
    watch: "From 70 to 90 ms, the critical section is empty although node 2 waits.",
    document: r#"
{
  "protocol": "mutex",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "central", "entries": 0},
  "script": [
    {"at_ms": 0, "do": "acquire", "node": 1},
    {"at_ms": 5, "do": "acquire", "node": 2}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const TOKEN_RING: Preset = Preset {
    name: "mutex-token-ring",
    title: "A token ring",
    chapter: Chapter::Normal,
    story: "One token circles a ring of eight nodes, and only its holder may enter the critical \
        section. Node 2 just misses it, and waits a whole lap.",
    watch: "The token keeps moving when no node wants it.",
    document: r#"
{
  "protocol": "mutex",
  "nodes": 8,
  "until_ms": 400,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "token-ring", "entries": 0},
  "script": [
    {"at_ms": 5, "do": "acquire", "node": 5},
    {"at_ms": 25, "do": "acquire", "node": 2}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const LAMPORT: Preset = Preset {
    name: "mutex-lamport",
    title: "Lamport's request queue",
    chapter: Chapter::Normal,
    story: "Nodes 0 and 1 request the critical section with the same timestamp. Every node queues \
        both requests in the same order, because the lower node number breaks the tie.",
    watch: "At 20 ms, node 1 has heard from all, but is second in its own queue.",
    document: r#"
{
  "protocol": "mutex",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "lamport", "entries": 0},
  "script": [
    {"at_ms": 0, "do": "acquire", "node": 0},
    {"at_ms": 0, "do": "acquire", "node": 1}] }"#,
    counterpart: Some("mutex-no-fifo"),
    expects: HOLDS,
};

const NO_FIFO: Preset = Preset {
    name: "mutex-no-fifo",
    title: "Lamport's algorithm without FIFO channels",
    chapter: Chapter::BeyondTheBound,
    story: "The acknowledgement from node 0 overtakes its request. Node 1 concludes that no \
        earlier request exists, and enters. So does node 0, which violates mutual exclusion.",
    watch: "From 50 to 70 ms, two nodes are in the critical section.",
    document: r#"
{
  "protocol": "mutex",
  "nodes": 3,
  "fifo": false,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "lamport", "entries": 0},
  "script": [
    {"at_ms": 0, "do": "slow", "from": 0, "to": 1, "kinds": ["request"], "extra_ms": 30},
    {"at_ms": 0, "do": "acquire", "node": 0},
    {"at_ms": 0, "do": "acquire", "node": 1}] }"#,
    counterpart: Some("mutex-lamport"),
    expects: Expect {
        breaks: &["mutual-exclusion", "fairness"],
        ..HOLDS
    },
};

const RICART_AGRAWALA: Preset = Preset {
    name: "mutex-ricart-agrawala",
    title: "Ricart-Agrawala: the lower timestamp wins",
    chapter: Chapter::Normal,
    story: "Nodes 0 and 2 request the critical section with timestamps 8 and 12. Node 2 replies at \
        once, while node 0 defers its reply until it has left.",
    watch: "The deferred reply also serves as the release.",
    document: r#"
{
  "protocol": "mutex",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "ricart-agrawala", "entries": 0},
  "script": [
    {"at_ms": 0, "do": "acquire", "node": 0, "timestamp": 8},
    {"at_ms": 0, "do": "acquire", "node": 2, "timestamp": 12}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const MAEKAWA: Preset = Preset {
    name: "mutex-maekawa",
    title: "Maekawa: a vote is taken back",
    chapter: Chapter::Timing,
    story: "The voting sets of nodes 0 and 3 share two voters, and each node gets one of those \
        votes. Node 3 has the later request, so it relinquishes its vote, and node 0 enters \
        the critical section.",
    watch: "At 35 ms, node 2 moves its vote from node 3 to node 0.",
    document: r#"
{
  "protocol": "mutex",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "maekawa", "entries": 0},
  "script": [
    {"at_ms": 0, "do": "slow", "from": 0, "to": 2, "kinds": ["request"], "extra_ms": 5},
    {"at_ms": 0, "do": "acquire", "node": 0},
    {"at_ms": 2, "do": "acquire", "node": 3}] }"#,
    counterpart: Some("mutex-deadlock"),
    expects: HOLDS,
};

const DEADLOCK: Preset = Preset {
    name: "mutex-deadlock",
    title: "Maekawa: a deadlock",
    chapter: Chapter::BeyondTheBound,
    story: "Three nodes request at once. Each votes for itself, and needs the vote of the next. \
        Intersecting voting sets give mutual exclusion, but without inquiries no node ever \
        enters.",
    watch: "The wait-for graph has a cycle. Restore the removed rule to break it.",
    document: r#"
{
  "protocol": "mutex",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "maekawa", "entries": 0, "voting_sets": [[0, 1], [1, 2], [2, 0]], "broken": "no-inquire"},
  "script": [
    {"at_ms": 0, "do": "acquire", "node": 0},
    {"at_ms": 0, "do": "acquire", "node": 1},
    {"at_ms": 0, "do": "acquire", "node": 2}] }"#,
    counterpart: Some("mutex-maekawa"),
    expects: Expect {
        breaks: &["progress"],
        ..HOLDS
    },
};

const PAUSED_CLIENT: Preset = Preset {
    name: "mutex-paused-client",
    title: "A paused client outlives its lease",
    chapter: Chapter::BeyondTheBound,
    story: "Node 0 pauses in the critical section until its lease has expired, and the server \
        admits node 1. Fencing does not prevent that, but the storage rejects the late write \
        of node 0.",
    watch: "Two nodes are inside at 320 ms. At 530 ms, the storage rejects token 1.",
    document: r#"
{
  "protocol": "mutex",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"algorithm": "lease", "entries": 0},
  "script": [
    {"at_ms": 0, "do": "acquire", "node": 0, "hold_ms": 500},
    {"at_ms": 5, "do": "acquire", "node": 1}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["mutual-exclusion"],
        ..HOLDS
    },
};
