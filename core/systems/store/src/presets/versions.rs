//! Versions from clocks: physical timestamps lose a write that vector clocks keep.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const SKEWED: Preset = Preset {
    name: "skewed-timestamps",
    title: "Last write wins with clock skew",
    chapter: Chapter::BeyondTheBound,
    story: "Versions are timestamps from the clients' clocks, as in Cassandra, and one clock is 500 ms \
        ahead. Its client writes x = 1, and 200 ms later another writes x = 2. Under last write wins, \
        the replicas acknowledge the later write but discard it: clock skew gave it the lower timestamp.",
    watch: "The read returns x = 1, although x = 2 was written later.",
    document: r#"
{
  "protocol": "store",
  "clients": 2,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"stamp": "clock"},
  "workload": {"requests": 0},
  "script": [
    {"at_ms": 0, "do": "set-clock", "node": 3, "offset_ms": 500},
    {"at_ms": 100, "do": "request", "client": 3, "read": false},
    {"at_ms": 300, "do": "request", "client": 4, "read": false},
    {"at_ms": 500, "do": "request", "client": 4, "read": true}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["fresh", "atomic", "kept"],
        answered: (3, 3),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const SIBLINGS: Preset = Preset {
    name: "siblings",
    title: "Vector clocks keep siblings",
    chapter: Chapter::BeyondTheBound,
    story: "Two clients write x, and neither has read the other's value. Each version has a vector clock, \
        as in Dynamo, and neither clock covers the other, so the replicas keep both as siblings. No write \
        is lost, whatever the clock skew, but a read returns two values, which violates linearizability.",
    watch: "Each replica stores x = 1 and x = 2, and the read returns both.",
    document: r#"
{
  "protocol": "store",
  "clients": 2,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"stamp": "vector"},
  "workload": {"requests": 0},
  "script": [
    {"at_ms": 0, "do": "set-clock", "node": 3, "offset_ms": 500},
    {"at_ms": 100, "do": "request", "client": 3, "read": false},
    {"at_ms": 300, "do": "request", "client": 4, "read": false},
    {"at_ms": 500, "do": "request", "client": 4, "read": true}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["atomic"],
        answered: (3, 3),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const RECONCILED: Preset = Preset {
    name: "siblings-reconciled",
    title: "Dynamo: reconciling siblings",
    chapter: Chapter::BeyondTheBound,
    story: "Figure 3 of the Dynamo paper, with clients as coordinators. One client writes twice: vector \
        clock (2, 0, 0). Two others read that version, and each updates it: (2, 1, 0) and (2, 0, 1) are \
        siblings. The first client reads both, and its write (3, 1, 1) supersedes them.",
    watch: "Two siblings appear on each replica, and one write replaces both.",
    document: r#"
{
  "protocol": "store",
  "clients": 3,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"stamp": "vector"},
  "workload": {"requests": 0},
  "script": [
    {"at_ms": 0, "do": "request", "client": 3, "read": false},
    {"at_ms": 100, "do": "request", "client": 3, "read": false},
    {"at_ms": 200, "do": "request", "client": 4, "read": true},
    {"at_ms": 250, "do": "request", "client": 5, "read": true},
    {"at_ms": 300, "do": "request", "client": 4, "read": false},
    {"at_ms": 400, "do": "request", "client": 5, "read": false},
    {"at_ms": 600, "do": "request", "client": 3, "read": true},
    {"at_ms": 800, "do": "request", "client": 3, "read": false}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["atomic"],
        answered: (8, 8),
        view: (0, 0),
        drops: &[],
    },
};
