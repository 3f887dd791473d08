//! Presets with no, one and two load balancers.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

pub(super) const FOUR_TILLS: Preset = Preset {
    name: "four-tills",
    title: "No load balancer: a partial failure",
    chapter: Chapter::Crashes,
    story: "Each client addresses one server by name, as in a network operating system. One server \
        crashes, a partial failure: every further request of its client fails, and the other \
        clients notice nothing.",
    watch: "One client times out repeatedly; the other three are unaffected.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0},
  "workload": {"requests": 12, "gap_ms": 200},
  "settings": {"policy": "by-name"},
  "script": [{"at_ms": 1500, "do": "crash", "node": 1}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (36, 48),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const ONE_DOOR: Preset = Preset {
    name: "one-door",
    title: "A load balancer with health checks",
    chapter: Chapter::Crashes,
    story: "Clients address a load balancer and see one system. One server crashes: it misses three \
        health checks and is taken out of rotation, and a retry reaches another server.",
    watch: "Some responses are late, but no request fails.",
    document: r#"
{
  "protocol": "service",
  "workload": {"requests": 12, "gap_ms": 200},
  "settings": {"probe_ms": 150, "timeout_ms": 500, "attempts": 3},
  "script": [{"at_ms": 1500, "do": "crash", "node": 2}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (48, 48),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const DOOR_FALLS: Preset = Preset {
    name: "door-falls",
    title: "Single point of failure: the load balancer",
    chapter: Chapter::BeyondTheBound,
    story: "The only load balancer crashes. All servers are up, yet no client gets a response. It is a \
        single point of failure: one component whose crash stops the whole service.",
    watch: "Four idle servers, and clients that time out and give up.",
    document: r#"
{
  "protocol": "service",
  "workload": {"requests": 12, "gap_ms": 200},
  "settings": {"probe_ms": 150, "timeout_ms": 500, "attempts": 3},
  "script": [{"at_ms": 1650, "do": "crash", "node": 0}] }"#,
    counterpart: Some("two-doors"),
    expects: Expect {
        breaks: &["no-single-point"],
        answered: (4, 36),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const TWO_DOORS: Preset = Preset {
    name: "two-doors",
    title: "Failover to a second load balancer",
    chapter: Chapter::Crashes,
    story: "A second load balancer removes the single point of failure. One of the two crashes; its \
        clients time out and switch to the other (failover), and every request succeeds.",
    watch: "Clients of the first load balancer time out once, then use the second.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 2},
  "workload": {"requests": 12, "gap_ms": 200},
  "settings": {"probe_ms": 150, "timeout_ms": 500, "attempts": 3},
  "script": [{"at_ms": 1650, "do": "crash", "node": 0}] }"#,
    counterpart: Some("door-falls"),
    expects: Expect {
        breaks: &[],
        answered: (48, 48),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};
