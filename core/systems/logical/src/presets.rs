//! The presets of logical clocks.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// All presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[&TELLS, &MISLEADS, &NAMED, &MULTICAST];

const HOLDS: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[],
};

const TELLS: Preset = Preset {
    name: "vector-tells",
    title: "Happened-before and vector clocks",
    chapter: Chapter::Normal,
    story: "Three nodes, five messages, 15 events. A vector clock captures the happened-before relation \
        exactly: of 105 pairs, 70 are ordered and 35 are concurrent events. Select an event in the \
        event log to see its causal past and future.",
    watch: "The thick lines in the space-time diagram: the causal past of the selected event.",
    document: r#"
{
  "protocol": "logical",
  "nodes": 3,
  "until_ms": 100,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"events": 0},
  "script": [
    {"at_ms": 0, "do": "event", "node": 0},
    {"at_ms": 2, "do": "event", "node": 2},
    {"at_ms": 5, "do": "event", "node": 0, "to": 1},
    {"at_ms": 8, "do": "event", "node": 1},
    {"at_ms": 12, "do": "event", "node": 2, "to": 0},
    {"at_ms": 20, "do": "event", "node": 1, "to": 2},
    {"at_ms": 25, "do": "event", "node": 0},
    {"at_ms": 40, "do": "event", "node": 0, "to": 2},
    {"at_ms": 41, "do": "event", "node": 2, "to": 1},
    {"at_ms": 60, "do": "event", "node": 1}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const MISLEADS: Preset = Preset {
    name: "lamport-misleads",
    title: "Lamport timestamps do not prove causality",
    chapter: Chapter::Normal,
    story: "Two nodes have 20 events each and never communicate. An early event a at one has a lower \
        Lamport timestamp than a late event b at the other, yet they are concurrent. L(a) < L(b) \
        does not imply that a happened before b.",
    watch: "Concurrent events with different Lamport timestamps.",
    document: r#"
{
  "protocol": "logical",
  "nodes": 2,
  "settings": {"events": 20},
  "script": [{"do": "silence", "node": 0}, {"do": "silence", "node": 1}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const NAMED: Preset = Preset {
    name: "named-events",
    title: "Lamport timestamps and vector clocks of six events",
    chapter: Chapter::Normal,
    story: "The diagram of Coulouris et al.: events a to f, and messages m1 and m2. The Lamport \
        timestamps are 1, 2, 3, 4, 1 and 5, and f has the vector clock (2, 2, 2). Events b and e are \
        concurrent events, although e has the lower Lamport timestamp.",
    watch: "The vector clocks of b and e: neither is less than the other.",
    document: r#"
{
  "protocol": "logical",
  "nodes": 3,
  "until_ms": 100,
  "settings": {"events": 0},
  "script": [
    {"at_ms": 5, "do": "event", "node": 0, "name": "a"},
    {"at_ms": 10, "do": "event", "node": 2, "name": "e"},
    {"at_ms": 20, "do": "event", "node": 0, "name": "b", "to": 1,
      "message_name": "m1", "arrives_ms": 35, "received_as": "c"},
    {"at_ms": 50, "do": "event", "node": 1, "name": "d", "to": 2,
      "message_name": "m2", "arrives_ms": 65, "received_as": "f"}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const MULTICAST: Preset = Preset {
    name: "multicast-overtaken",
    title: "A multicast arrives out of causal order",
    chapter: Chapter::Normal,
    story: "Node 0 multicasts m1: one event, with one vector clock for both recipients. Node 1 \
        receives it and multicasts m2, which reaches node 2 first. The vector clocks show that the \
        sending of m1 happened before that of m2, so causal broadcast would hold m2 back.",
    watch: "Node 2 receives m2 in event d, and only then m1 in event f.",
    document: r#"
{
  "protocol": "logical",
  "nodes": 3,
  "until_ms": 100,
  "settings": {"events": 0},
  "script": [
    {"at_ms": 5, "do": "event", "node": 0, "name": "a", "recipients": [1, 2],
      "message_name": "m1", "arrives_ms": [20, 70], "received_as": "b, f"},
    {"at_ms": 32, "do": "event", "node": 1, "name": "c", "recipients": [2, 0],
      "message_name": "m2", "arrives_ms": [46, 56], "received_as": "d, e"}] }"#,
    counterpart: None,
    expects: HOLDS,
};
