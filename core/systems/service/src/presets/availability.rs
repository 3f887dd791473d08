//! Availability presets: machines crash and restart at random.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

pub(super) const ALWAYS: Preset = Preset {
    name: "always-broken",
    title: "High availability from unreliable machines",
    chapter: Chapter::Crashes,
    story: "Each of 30 machines has a mean time to failure (MTTF) of 30 s and a mean time to repair \
        (MTTR) of 3 s. About one crashes per second, and all are up only about 6 % of the time. \
        Redundancy, health checks and retries still give the service high availability.",
    watch: "Machines crash and restart, while responses keep arriving.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 2, "servers": 28},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 500, "arrivals": "poisson", "rate_per_s": 40},
  "settings": {"probe_ms": 200, "timeout_ms": 200, "attempts": 6},
  "script": [{"do": "wear", "mttf_ms": 30000, "mttr_ms": 3000}],
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["done-once"],
        answered: (1900, 2000),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const OFTEN: Preset = Preset {
    name: "often-and-short",
    title: "99.9 % availability: frequent short outages",
    chapter: Chapter::Crashes,
    story: "This server crashes every 2 s on average (MTTF) and is repaired in 2 ms (MTTR). Its \
        availability is 99.9 %, but its reliability is low: it practically never survives a minute.",
    watch: "About 30 crashes, each too short to lose many requests.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 750, "arrivals": "even", "rate_per_s": 50, "work_ms": 1},
  "settings": {"policy": "by-name"},
  "script": [{"do": "wear", "node": 0, "mttf_ms": 2000, "mttr_ms": 2}],
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2800, 3000),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const SELDOM: Preset = Preset {
    name: "seldom-and-long",
    title: "99.9 % availability: rare long outages",
    chapter: Chapter::Crashes,
    story: "This server crashes every 200 s on average (MTTF) and is repaired in 200 ms (MTTR). Its \
        availability is also 99.9 %, but its reliability is higher: three minutes in four pass \
        without a crash. Each outage loses about 10 requests.",
    watch: "Most one-minute runs have no crash: same availability, different reliability.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 750, "arrivals": "even", "rate_per_s": 50, "work_ms": 1},
  "settings": {"policy": "by-name"},
  "script": [{"do": "wear", "node": 0, "mttf_ms": 200000, "mttr_ms": 200}],
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2800, 3000),
        view: (0, 0),
        drops: &[],
    },
};
