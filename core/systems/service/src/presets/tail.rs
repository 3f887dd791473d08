//! Tail latency presets: fan-out to 100 servers, with and without hedging.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const SLOWEST: Preset = Preset {
    name: "slowest-of-a-hundred",
    title: "Fan-out amplifies tail latency",
    chapter: Chapter::Timing,
    story: "Each request fans out to 100 servers and waits for all of them. Only 1 % of replies are \
        slow, but 63 % of requests wait for at least one: the servers' tail latency becomes the \
        typical latency.",
    watch: "The median latency is 100 ms, although 99 % of replies take 1 ms.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 100},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 50, "arrivals": "even", "rate_per_s": 8, "work": "two-point", "work_ms": 1, "slow_ms": 100, "slow_per_mille": 10},
  "settings": {"policy": "fan-out"},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (200, 200),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const HEDGED: Preset = Preset {
    name: "hedged",
    title: "Hedged requests cut tail latency",
    chapter: Chapter::Timing,
    story: "Each request fans out to 100 servers. For every reply still missing after 10 ms, the load \
        balancer sends a hedged request, a duplicate, to another server. The first result wins, and \
        only about 3 % of requests are slow instead of 63 %.",
    watch: "About 1 % more messages, and hardly any slow requests.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 100},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 50, "arrivals": "even", "rate_per_s": 8, "work": "two-point", "work_ms": 1, "slow_ms": 100, "slow_per_mille": 10},
  "settings": {"policy": "fan-out", "hedge_ms": 10},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["done-once"],
        answered: (200, 200),
        view: (0, 0),
        drops: &[],
    },
};
