//! Outages of an edge cache or of the origin.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

pub(super) const DARK: Preset = Preset {
    name: "tokyo-goes-dark",
    title: "A cold cache after a crash",
    chapter: Chapter::Crashes,
    story: "The edge cache in Tokyo crashes. Its clients time out once and fail over to the next \
        nearest one. Tokyo restarts as a cold cache: it is empty and must fetch every key from the \
        origin again.",
    watch: "The origin load when the edge cache crashes, and again when it restarts.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "cast": {"edges": 3},
  "clients": 6,
  "latency": {"model": "regions", "places": ["virginia", "frankfurt", "tokyo"], "of": ["virginia", "virginia", "frankfurt", "tokyo", "virginia", "frankfurt", "tokyo", "virginia", "frankfurt", "tokyo"]},
  "settings": {"ttl_ms": 60000, "retry_ms": 4000},
  "workload": {"requests": 600, "arrivals": "poisson", "rate_per_s": 120, "reads_per_mille": 1000, "keys": 200},
  "script": [
    {"at_ms": 15000, "do": "crash", "node": 3},
    {"at_ms": 18000, "do": "restart", "node": 3}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (3600, 3600),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const STALE_IF_ERROR: Preset = Preset {
    name: "old-is-better-than-none",
    title: "Stale-if-error: availability over freshness",
    chapter: Chapter::Crashes,
    story: "The link between edge cache 1 and the origin fails, and the TTL is 2 s. With \
        stale-if-error, the cache serves expired entries when a fetch times out. It stays \
        available, but its clients read stale values.",
    watch: "The clients of edge cache 1: every GET gets a response after the 500 ms origin timeout, and \
        many are stale.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"ttl_ms": 2000, "stale_if_error_ms": 60000},
  "workload": {"requests": 60, "gap_ms": 100, "reads_per_mille": 900, "keys": 2},
  "script": [{"at_ms": 3000, "do": "cut", "from": 0, "to": 1, "both": true}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["fresh"],
        answered: (180, 180),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const ORIGIN_OUTAGE: Preset = Preset {
    name: "no-answer-without-origin",
    title: "Origin outage without stale-if-error",
    chapter: Chapter::Crashes,
    story: "The origin crashes. Without stale-if-error, edge caches serve only unexpired entries, so \
        every GET fails once the 2 s TTL has run out.",
    watch: "GETs start to fail as the entries expire.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"ttl_ms": 2000},
  "workload": {"requests": 60, "gap_ms": 100, "reads_per_mille": 1000, "keys": 2},
  "script": [{"at_ms": 3000, "do": "crash", "node": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (20, 179),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const MODULO: Preset = Preset {
    name: "one-cache-less",
    title: "Modulo hashing: one cache fails",
    chapter: Chapter::Crashes,
    story: "Modulo hashing spreads 1000 keys over five edge caches. When one crashes, key mod 5 becomes \
        key mod 4, and about 80 % of the keys map to a cache that does not hold them.",
    watch: "The hit ratio when one edge cache crashes.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 5},
  "clients": 4,
  "settings": {"ttl_ms": 600000, "routing": "mod"},
  "workload": {"requests": 2000, "arrivals": "poisson", "rate_per_s": 800, "reads_per_mille": 1000, "keys": 1000, "zipf_per_mille": 0},
  "script": [{"at_ms": 6000, "do": "crash", "node": 3}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (8000, 8000),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const RING: Preset = Preset {
    name: "one-cache-less-on-a-ring",
    title: "Consistent hashing: one cache fails",
    chapter: Chapter::Crashes,
    story: "With consistent hashing, keys and five edge caches are placed on a hash ring, and each key \
        belongs to the next cache on it. When one cache crashes, only its own keys move.",
    watch: "The hit ratio when one edge cache crashes, compared with modulo hashing.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 5},
  "clients": 4,
  "settings": {"ttl_ms": 600000, "routing": "ring"},
  "workload": {"requests": 2000, "arrivals": "poisson", "rate_per_s": 800, "reads_per_mille": 1000, "keys": 1000, "zipf_per_mille": 0},
  "script": [{"at_ms": 6000, "do": "crash", "node": 3}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (8000, 8000),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};
