//! Queueing presets: vertical and horizontal scaling, shared and separate queues.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const ONE_SLOW: Preset = Preset {
    name: "one-slow-server",
    title: "Round robin with one slow server",
    chapter: Chapter::Timing,
    story: "Round robin gives each of three servers 10 requests per second, but one of them can handle \
        only 2. Its queue grows, so clients time out after 400 ms and retry. The slow server then \
        works on abandoned requests, which no client waits for.",
    watch: "The queue of server 3, and the retries. The least-loaded policy keeps that queue short.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 3},
  "latency": {"model": "constant", "ms": 50},
  "workload": {"requests": 75, "arrivals": "even", "rate_per_s": 30, "work_ms": 50},
  "settings": {"speeds_per_mille": [1000, 1000, 100], "timeout_ms": 400, "attempts": 2},
  "until_ms": 12000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["done-once"],
        answered: (240, 299),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const UP: Preset = Preset {
    name: "one-fast-machine",
    title: "Vertical scaling: one server at 80 % utilization",
    chapter: Chapter::Normal,
    story: "Vertical scaling (scaling up) makes one server four times as fast. At 80 % utilization, the \
        mean response time is 12.5 ms, queueing included. That beats four normal servers, but the \
        one server is a single point of failure.",
    watch: "The mean latency is near 12.5 ms; the 99th percentile is several times that.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 1, "clients": 8},
  "latency": {"model": "constant", "ms": 0.1},
  "workload": {"requests": 1000, "arrivals": "poisson", "rate_per_s": 320, "work": "exponential"},
  "settings": {"speeds_per_mille": 4000, "timeout_ms": 60000},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (8000, 8000),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const OUT: Preset = Preset {
    name: "four-machines-one-queue",
    title: "Horizontal scaling: four servers, one queue",
    chapter: Chapter::Normal,
    story: "Horizontal scaling (scaling out) spreads the load over four normal servers, at 80 % \
        utilization. Requests wait in one queue at the load balancer for the first idle server \
        (M/M/4). The Erlang C formula gives a mean response time of 17.5 ms. If one server crashes, \
        three remain.",
    watch: "The mean latency is near 17.5 ms, of which 10 ms is service time.",
    document: r#"
{
  "protocol": "service",
  "cast": {"clients": 8},
  "latency": {"model": "constant", "ms": 0.1},
  "workload": {"requests": 1000, "arrivals": "poisson", "rate_per_s": 320, "work": "exponential"},
  "settings": {"policy": "central", "timeout_ms": 60000},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (8000, 8000),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const FOUR_QUEUES: Preset = Preset {
    name: "four-queues",
    title: "Random load balancing: four queues",
    chapter: Chapter::Normal,
    story: "With random load balancing, each request joins the queue of a random server. Requests wait \
        at one server while others are idle: the mean response time is 50 ms, against 17.5 ms with \
        one central queue.",
    watch: "Queues build up at some servers while others are idle.",
    document: r#"
{
  "protocol": "service",
  "cast": {"clients": 8},
  "latency": {"model": "constant", "ms": 0.1},
  "workload": {"requests": 1000, "arrivals": "poisson", "rate_per_s": 320, "work": "exponential"},
  "settings": {"policy": "random", "timeout_ms": 60000},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (8000, 8000),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const TWO_LOOKS: Preset = Preset {
    name: "two-looks",
    title: "The power of two choices",
    chapter: Chapter::Normal,
    story: "The load balancer samples two random servers and picks the one with fewer outstanding \
        requests. This is the power of two choices: the mean response time drops from 50 ms, with \
        one random choice, to about 20 ms.",
    watch: "Of 40 queues, hardly any holds more than two or three requests.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 40, "clients": 8},
  "latency": {"model": "constant", "ms": 0.1},
  "workload": {"requests": 2000, "arrivals": "poisson", "rate_per_s": 3200, "work": "exponential"},
  "settings": {"policy": "two-choices", "timeout_ms": 60000},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (16000, 16000),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const OLD_AND_NEW: Preset = Preset {
    name: "old-and-new",
    title: "Round robin on heterogeneous servers",
    chapter: Chapter::Timing,
    story: "Two servers are three times as fast as the other two, but round robin gives each the same \
        share of requests. The slow servers are overloaded, while the fast ones are idle half of \
        the time.",
    watch: "Two queues grow for as long as requests arrive.",
    document: r#"
{
  "protocol": "service",
  "cast": {"clients": 8},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 350, "arrivals": "poisson", "rate_per_s": 280, "work": "exponential"},
  "settings": {"speeds_per_mille": [1500, 1500, 500, 500], "timeout_ms": 60000},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2800, 2800),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const BY_SPEED: Preset = Preset {
    name: "by-speed",
    title: "Load balancing weighted by speed",
    chapter: Chapter::Timing,
    story: "Two servers are three times as fast as the other two. Load balancing is weighted by speed: \
        each request goes to the server with the shortest expected delay, so none is overloaded.",
    watch: "The fast servers get most of the requests, and no queue keeps growing.",
    document: r#"
{
  "protocol": "service",
  "cast": {"clients": 8},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 350, "arrivals": "poisson", "rate_per_s": 280, "work": "exponential"},
  "settings": {"policy": "fastest", "speeds_per_mille": [1500, 1500, 500, 500], "timeout_ms": 60000},
  "until_ms": 60000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2800, 2800),
        view: (0, 0),
        drops: &[],
    },
};
