//! An expired entry is served while it is refreshed.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const REVALIDATE: Preset = Preset {
    name: "stale-while-revalidate",
    title: "Stale-while-revalidate: latency over freshness",
    chapter: Chapter::Timing,
    story: "The origin is slow, and an entry with a TTL of 1 s has expired. With \
        stale-while-revalidate, the edge cache serves it at once and refreshes it in the background. \
        Two GETs take 40 ms each instead of 380 ms and 330 ms, but both are stale reads.",
    watch: "The GETs at 1500 ms and 1550 ms cause one fetch and do not wait for it. The GET at 2000 ms \
        is a cache hit on the new version.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 1},
  "clients": 2,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"ttl_ms": 1000, "stale_while_revalidate_ms": 60000},
  "workload": {"requests": 0, "keys": 1},
  "script": [
    {"at_ms": 0, "do": "request", "client": 2, "read": true, "key": 0},
    {"at_ms": 500, "do": "slow", "from": 0, "to": 1, "extra_ms": 300},
    {"at_ms": 1200, "do": "request", "client": 3, "read": false, "key": 0},
    {"at_ms": 1500, "do": "request", "client": 2, "read": true, "key": 0},
    {"at_ms": 1550, "do": "request", "client": 3, "read": true, "key": 0},
    {"at_ms": 2000, "do": "request", "client": 2, "read": true, "key": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["fresh"],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
