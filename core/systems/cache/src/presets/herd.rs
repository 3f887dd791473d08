//! The thundering herd, with and without request coalescing.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const HERD: Preset = Preset {
    name: "thundering-herd",
    title: "Thundering herd (cache stampede)",
    chapter: Chapter::BeyondTheBound,
    story: "One key gets 200 requests per second. Whenever its entry expires, every GET misses and goes \
        to the origin until the first reply arrives: a thundering herd.",
    watch: "The origin load spikes every 2 s.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 1},
  "latency": {"model": "constant", "ms": 50},
  "settings": {"ttl_ms": 2000, "coalesce": false},
  "workload": {"requests": 800, "arrivals": "poisson", "rate_per_s": 200, "reads_per_mille": 1000, "keys": 1} }"#,
    counterpart: Some("one-line"),
    expects: Expect {
        breaks: &["one-fetch"],
        answered: (2400, 2400),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const ONE_LINE: Preset = Preset {
    name: "one-line",
    title: "Request coalescing",
    chapter: Chapter::Normal,
    story: "One key gets 200 requests per second. With request coalescing, GETs that miss during an \
        origin fetch wait for its reply. The origin sees one fetch every 2 s.",
    watch: "The origin load, and the share of coalesced GETs.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 1},
  "latency": {"model": "constant", "ms": 50},
  "settings": {"ttl_ms": 2000},
  "workload": {"requests": 800, "arrivals": "poisson", "rate_per_s": 200, "reads_per_mille": 1000, "keys": 1} }"#,
    counterpart: Some("thundering-herd"),
    expects: Expect {
        breaks: &[],
        answered: (2400, 2400),
        view: (0, 0),
        drops: &[],
    },
};
