//! The prepared runs of logical time.

use crate::presets::{Chapter, Expect, Preset};

/// In the order of the gallery.
pub(super) const ALL: &[&Preset] = &[&TELLS, &MISLEADS];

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
