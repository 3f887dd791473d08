//! Autoscaling during a load spike.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const RUSH_HOUR: Preset = Preset {
    name: "rush-hour",
    title: "Autoscaling during a load spike",
    chapter: Chapter::Timing,
    story: "The request rate quadruples for 20 s. With autoscaling (automatic horizontal scaling) the \
        load balancer adds servers, but they take 3 s to boot. After the spike and a 5 s cooldown, \
        it releases them.",
    watch: "Latency rises at once; new servers need 3 s before they help.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 10, "clients": 8},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 750, "arrivals": "poisson", "rate_per_s": 60},
  "settings": {"timeout_ms": 60000, "scale_every_ms": 1000, "target": 40, "boot_ms": 3000, "cool_ms": 5000, "start_servers": 2},
  "script": [{"at_ms": 10000, "until_ms": 30000, "do": "surge", "per_mille": 4000}],
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5800, 6000),
        view: (0, 0),
        drops: &[],
    },
};
