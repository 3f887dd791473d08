//! Coordination between servers limits scaling.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const WORSE: Preset = Preset {
    name: "more-makes-it-worse",
    title: "The universal scalability law",
    chapter: Chapter::Timing,
    story: "Each request causes an all-to-all exchange of n(n-1) state updates among n servers. As the \
        universal scalability law predicts, this coordination overhead outgrows the added capacity: \
        8 servers have the throughput of 2, about 111 requests per second.",
    watch: "The servers are always busy, mostly with state updates.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 8, "clients": 32},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 40, "gap_ms": 0, "work_ms": 16},
  "settings": {"policy": "least-loaded", "share": "tell-all", "timeout_ms": 60000},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1280, 1280),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const FOUR: Preset = Preset {
    name: "four-are-best",
    title: "Peak throughput at four servers",
    chapter: Chapter::Timing,
    story: "With all-to-all state updates, 4 servers reach the peak throughput of 143 requests per \
        second. An update costs 1/16 of a request's work, so horizontal scaling pays only up to √16 \
        = 4 servers.",
    watch: "Four servers have a higher throughput than eight.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 4, "clients": 32},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 40, "gap_ms": 0, "work_ms": 16},
  "settings": {"policy": "least-loaded", "share": "tell-all", "timeout_ms": 60000},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1280, 1280),
        view: (0, 0),
        drops: &[],
    },
};
