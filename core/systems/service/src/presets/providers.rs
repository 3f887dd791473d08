//! Presets in which an external provider fails.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

pub(super) const NOT_MINE: Preset = Preset {
    name: "not-my-machine",
    title: "An external dependency fails",
    chapter: Chapter::BeyondTheBound,
    story: "Every request depends on an external provider, which is down for 4 s. The servers time out \
        and reject the requests. The dependency is a single point of failure: it limits the \
        availability of the whole service.",
    watch: "All servers are healthy, yet requests fail.",
    document: r#"
{
  "protocol": "service",
  "cast": {"providers": 1},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 125, "arrivals": "poisson", "rate_per_s": 50},
  "settings": {"timeout_ms": 1000, "breaker": 0},
  "script": [{"at_ms": 2000, "do": "crash", "node": 5},
    {"at_ms": 6000, "do": "restart", "node": 5}] }"#,
    counterpart: Some("with-a-default"),
    expects: Expect {
        breaks: &["no-single-point"],
        answered: (250, 330),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const DEFAULT: Preset = Preset {
    name: "with-a-default",
    title: "Graceful degradation with a fallback",
    chapter: Chapter::Crashes,
    story: "When the provider times out, the servers send a fallback response, such as yesterday's \
        price or an empty list. This is graceful degradation: no request is rejected, but each \
        waits for the timeout first.",
    watch: "Fallback responses, each 200 ms late.",
    document: r#"
{
  "protocol": "service",
  "cast": {"providers": 1},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 125, "arrivals": "poisson", "rate_per_s": 50},
  "settings": {"timeout_ms": 1000, "breaker": 0, "fallback": true},
  "script": [{"at_ms": 2000, "do": "crash", "node": 5},
    {"at_ms": 6000, "do": "restart", "node": 5}] }"#,
    counterpart: Some("not-my-machine"),
    expects: Expect {
        breaks: &[],
        answered: (250, 330),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const BREAKER: Preset = Preset {
    name: "with-a-breaker",
    title: "A circuit breaker fails fast",
    chapter: Chapter::Crashes,
    story: "After 5 consecutive timeouts a server's circuit breaker opens: for 1 s it skips the \
        provider and sends the fallback at once. Then the breaker is half open, and lets one trial \
        call through.",
    watch: "Fallbacks are as fast as normal responses, except for the first ones and the trial calls.",
    document: r#"
{
  "protocol": "service",
  "cast": {"providers": 1},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 125, "arrivals": "poisson", "rate_per_s": 50},
  "settings": {"timeout_ms": 1000, "fallback": true},
  "script": [{"at_ms": 2000, "do": "crash", "node": 5},
    {"at_ms": 6000, "do": "restart", "node": 5}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (250, 330),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const SECOND: Preset = Preset {
    name: "second-provider",
    title: "Failover to a second provider",
    chapter: Chapter::Crashes,
    story: "When the first provider times out, the servers call a second one (failover). Every request \
        succeeds, some of them late.",
    watch: "The second provider replies while the first is down.",
    document: r#"
{
  "protocol": "service",
  "cast": {"providers": 2},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 125, "arrivals": "poisson", "rate_per_s": 50},
  "settings": {"timeout_ms": 1000},
  "script": [{"at_ms": 2000, "do": "crash", "node": 5},
    {"at_ms": 6000, "do": "restart", "node": 5}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (500, 500),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};
