//! The run that each demo opens on.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const SCALING: Preset = Preset {
    name: "scaling",
    title: "Scaling: one server cannot keep up",
    chapter: Chapter::Normal,
    story: "Fourteen requests arrive each second, and one core handles five. More servers (horizontal \
        scaling) or more cores (vertical scaling) add capacity, but only more servers survive a crash.",
    watch: "Add servers or cores until no request fails.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 1},
  "until_ms": 9000,
  "latency": {"model": "constant", "ms": 50},
  "workload": {"requests": 15, "arrivals": "even", "rate_per_s": 14, "work_ms": 200},
  "settings": {"demo": "scaling", "queue": 4, "timeout_ms": 2000, "probe_ms": 200, "attempts": 2} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (26, 26),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const AVAILABILITY: Preset = Preset {
    name: "availability",
    title: "Availability: servers keep crashing",
    chapter: Chapter::Crashes,
    story: "A server runs for 4 s on average, and takes 2 s to repair. With more servers, crashes \
        become more frequent and outages rarer. The load balancer remains a single point of failure.",
    watch: "Add servers: more of them crash, yet fewer requests fail.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 1},
  "seed": 5,
  "until_ms": 42000,
  "latency": {"model": "constant", "ms": 20},
  "workload": {"requests": 30, "arrivals": "even", "rate_per_s": 3, "work_ms": 50},
  "settings": {"demo": "availability", "timeout_ms": 400, "probe_ms": 200, "fall": 1, "rise": 1, "attempts": 2},
  "script": [{"at_ms": 200, "do": "wear", "mttf_ms": 4000, "mttr_ms": 2000, "main_role": true}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (45, 105),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const PROVIDER: Preset = Preset {
    name: "provider",
    title: "Delegation: your provider fails",
    chapter: Chapter::Crashes,
    story: "Your server delegates part of each request to a provider, which crashes. A second provider \
        costs a timeout on each call, and a fallback gives only a default response.",
    watch: "Add a second provider or a fallback, and see what each costs.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1, "providers": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 6, "arrivals": "even", "rate_per_s": 5, "work_ms": 50},
  "settings": {"demo": "provider", "timeout_ms": 2000, "call_timeout_ms": 300, "provider_ms": 50, "breaker": 0},
  "script": [{"at_ms": 1700, "do": "crash", "node": 1}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["no-single-point"],
        answered: (8, 8),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const DELEGATION: Preset = Preset {
    name: "delegation",
    title: "Delegation: two servers need one provider",
    chapter: Chapter::Crashes,
    story: "The servers delegate part of each request to an external provider, which crashes. A second \
        provider costs a timeout on each call, and a fallback gives only a default response.",
    watch: "Add a second provider or a fallback, and see what each costs.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 2, "providers": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 10, "arrivals": "even", "rate_per_s": 8, "work_ms": 50},
  "settings": {"demo": "delegation", "timeout_ms": 2000, "call_timeout_ms": 300, "provider_ms": 50, "breaker": 0},
  "script": [{"at_ms": 1500, "do": "crash", "node": 3}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["no-single-point"],
        answered: (11, 11),
        view: (0, 0),
        drops: &[],
    },
};
