//! Minimal runs that each show one idea; the glossary opens them.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const SINGLE_QUEUE: Preset = Preset {
    name: "single-queue",
    title: "Utilization of a single server",
    chapter: Chapter::Normal,
    story: "On average 8 requests arrive per second, and each takes 100 ms: a utilization of 80 %. \
        By Little's law, the mean number of outstanding requests is the throughput times the \
        mean latency.",
    watch: "A queue forms although the server is sometimes idle.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 100, "arrivals": "poisson", "rate_per_s": 8, "work_ms": 100},
  "settings": {"timeout_ms": 10000} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (100, 100),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const THREE_CORES: Preset = Preset {
    name: "three-cores",
    title: "Vertical scaling: three cores",
    chapter: Chapter::Normal,
    story: "One core can handle 10 requests per second, but 24 arrive. With three cores, a single \
        server keeps up.",
    watch: "Two or three requests are processed at a time, and none waits.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 5},
  "workload": {"requests": 60, "arrivals": "even", "rate_per_s": 24, "work_ms": 100},
  "settings": {"cores": 3} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (60, 60),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const THREE_SERVERS: Preset = Preset {
    name: "three-servers",
    title: "Horizontal scaling: three servers",
    chapter: Chapter::Normal,
    story: "One server can handle 10 requests per second, but 24 arrive. The load balancer sends \
        them to three servers in turn (round robin), and the client sees one service.",
    watch: "Two or three requests are processed at a time, and none waits.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 3, "clients": 1},
  "latency": {"model": "constant", "ms": 5},
  "workload": {"requests": 60, "arrivals": "even", "rate_per_s": 24, "work_ms": 100},
  "settings": {"policy": "round-robin"} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (60, 60),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const TWO_CHOICES: Preset = Preset {
    name: "two-choices",
    title: "The power of two choices among four servers",
    chapter: Chapter::Normal,
    story: "The load balancer samples two random servers and picks the one with fewer outstanding \
        requests.",
    watch: "The queues stay shorter than with the random policy.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 4, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 100, "arrivals": "even", "rate_per_s": 32, "work_ms": 100},
  "settings": {"policy": "two-choices"} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (100, 100),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const COORDINATION_COST: Preset = Preset {
    name: "coordination-cost",
    title: "Coordination limits throughput",
    chapter: Chapter::Timing,
    story: "After each request, every server sends a state update to every other. This work grows \
        faster than the number of servers.",
    watch: "In the Scalability chart, throughput rises with the first servers and then falls.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 3, "clients": 6},
  "latency": {"model": "constant", "ms": 1},
  "workload": {"requests": 20, "gap_ms": 0, "work_ms": 40},
  "settings": {"policy": "least-loaded", "share": "tell-all", "share_ms": 5, "timeout_ms": 60000} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (120, 120),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const SCALE_TO_THREE: Preset = Preset {
    name: "scale-to-three",
    title: "Autoscaling from one server to three",
    chapter: Chapter::Timing,
    story: "The request rate quadruples for 4 s. The load balancer starts two more servers, and \
        releases them after the spike.",
    watch: "The first server's queue grows while the others boot.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 3, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 130, "arrivals": "even", "rate_per_s": 5, "work_ms": 100},
  "settings": {"timeout_ms": 10000, "scale_every_ms": 1000, "target": 8, "boot_ms": 1000, "cool_ms": 2000},
  "script": [{"at_ms": 2000, "until_ms": 6000, "do": "surge", "per_mille": 4000}],
  "until_ms": 15000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (130, 130),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const ONE_SERVER_STORM: Preset = Preset {
    name: "one-server-storm",
    title: "A retry storm at one server",
    chapter: Chapter::BeyondTheBound,
    story: "A server at half its capacity slows down for 1 s. The client times out and sends each \
        request three times, which sustains the overload: a metastable failure.",
    watch: "From 2 s on the server is back at full speed, yet its queue grows.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 160, "arrivals": "even", "rate_per_s": 20, "work_ms": 25},
  "settings": {"timeout_ms": 200, "attempts": 3},
  "script": [{"at_ms": 1000, "until_ms": 2000, "do": "weaken", "node": 1, "per_mille": 100}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["done-once", "recovery"],
        answered: (22, 22),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const ONE_SERVER_SHEDDING: Preset = Preset {
    name: "one-server-shedding",
    title: "Load shedding at one server",
    chapter: Chapter::Timing,
    story: "A server slows down for 1 s. It queues one request and rejects the rest, so no backlog \
        builds up.",
    watch: "Goodput recovers soon after the server does.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 160, "arrivals": "even", "rate_per_s": 20, "work_ms": 25},
  "settings": {"timeout_ms": 200, "attempts": 3, "queue": 1},
  "script": [{"at_ms": 1000, "until_ms": 2000, "do": "weaken", "node": 1, "per_mille": 100}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["done-once"],
        answered: (142, 142),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const ONE_CLIENT_BUDGET: Preset = Preset {
    name: "one-client-budget",
    title: "The retry budget of one client",
    chapter: Chapter::Timing,
    story: "A server slows down for 1 s. The client may retry only one request in ten, so a few \
        requests fail and the queue drains.",
    watch: "Goodput recovers soon after the server does.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 160, "arrivals": "even", "rate_per_s": 20, "work_ms": 25},
  "settings": {"timeout_ms": 200, "attempts": 3, "budget_per_mille": 100},
  "script": [{"at_ms": 1000, "until_ms": 2000, "do": "weaken", "node": 1, "per_mille": 100}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["done-once"],
        answered: (127, 127),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const ONE_REQUEST_BACKOFF: Preset = Preset {
    name: "one-request-backoff",
    title: "Exponential backoff of one request",
    chapter: Chapter::Omissions,
    story: "The server receives nothing for 800 ms. After each timeout the client waits twice as \
        long before it retries: 100, 200, then 400 ms.",
    watch: "The gaps between the four attempts grow.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 1},
  "settings": {"timeout_ms": 100, "attempts": 4, "backoff_ms": 100},
  "script": [{"until_ms": 800, "do": "omit", "node": 1, "direction": "receive"}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const SLOWEST_OF_FOUR: Preset = Preset {
    name: "slowest-of-four",
    title: "Tail latency: fan-out to four servers",
    chapter: Chapter::Timing,
    story: "Each request waits for four servers. One reply in ten is slow, so about one request in \
        three is slow.",
    watch: "The median latency is 50 ms, but the 99th percentile is 340 ms.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 4, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 20, "arrivals": "even", "rate_per_s": 2, "work_ms": 10, "work": "two-point", "slow_ms": 300, "slow_per_mille": 100},
  "settings": {"policy": "fan-out"} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (20, 20),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const ONE_HEDGED_REQUEST: Preset = Preset {
    name: "one-hedged-request",
    title: "One hedged request",
    chapter: Chapter::Timing,
    story: "The first server is slow. After 50 ms without a result, the load balancer sends the same \
        request to the second.",
    watch: "The second server answers first, and the late result is discarded.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 2, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 1},
  "settings": {"speeds_per_mille": [50, 1000], "hedge_ms": 50} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["done-once"],
        answered: (1, 1),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const TWO_UNRELIABLE_SERVERS: Preset = Preset {
    name: "two-unreliable-servers",
    title: "Availability of two unreliable servers",
    chapter: Chapter::Crashes,
    story: "Each server runs for 4.5 s on average (MTTF) and is repaired in 0.5 s (MTTR), so it is \
        up 90 % of the time in the long run. At least one of the two is up 99 % of the time.",
    watch: "Machines crash and restart, while responses keep arriving.",
    document: r#"
{
  "protocol": "service",
  "cast": {"servers": 2, "clients": 1},
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 40, "arrivals": "even", "rate_per_s": 2, "work_ms": 10},
  "settings": {"timeout_ms": 100, "attempts": 3},
  "script": [
    {"do": "wear", "node": 1, "mttf_ms": 4500, "mttr_ms": 500},
    {"do": "wear", "node": 2, "mttf_ms": 4500, "mttr_ms": 500}],
  "until_ms": 20000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (40, 40),
        view: (0, 0),
        drops: &[],
    },
};
