//! Cache coherence: TTLs, invalidation and leases.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

pub(super) const YESTERDAY: Preset = Preset {
    name: "yesterdays-news",
    title: "Stale reads until the TTL expires",
    chapter: Chapter::BeyondTheBound,
    story: "Without invalidation, an edge cache serves a stale entry for the rest of its 10 s TTL (time \
        to live).",
    watch: "A stale read: a GET returns a value that has already been overwritten.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "latency": {"model": "constant", "ms": 40},
  "workload": {"requests": 60, "gap_ms": 200, "reads_per_mille": 800, "keys": 3} }"#,
    counterpart: Some("told-of-changes"),
    expects: Expect {
        breaks: &["fresh"],
        answered: (180, 180),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const TOLD: Preset = Preset {
    name: "told-of-changes",
    title: "Cache invalidation",
    chapter: Chapter::Normal,
    story: "The origin tracks which edge caches hold a key and sends them an invalidation on every \
        write. Entries stay valid until then. In this run, no read is stale.",
    watch: "An invalidation goes to each edge cache that holds the key.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"coherence": "invalidate"},
  "workload": {"requests": 60, "gap_ms": 200, "reads_per_mille": 800, "keys": 3} }"#,
    counterpart: Some("yesterdays-news"),
    expects: Expect {
        breaks: &[],
        answered: (180, 180),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const LOST: Preset = Preset {
    name: "lost-invalidation",
    title: "A lost invalidation",
    chapter: Chapter::BeyondTheBound,
    story: "The origin sends each invalidation only once, and the one for edge cache 1 is lost. Without \
        a TTL, that cache serves its stale entry forever.",
    watch: "Edge cache 1 still serves a value that was overwritten long ago.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"coherence": "invalidate"},
  "workload": {"requests": 80, "gap_ms": 200, "reads_per_mille": 1000, "keys": 1},
  "script": [
    {"at_ms": 1900, "do": "cut", "from": 0, "to": 1, "kinds": ["invalidate"], "until_ms": 3000},
    {"at_ms": 2000, "do": "request", "client": 4, "read": false, "key": 0}] }"#,
    counterpart: Some("a-lease-runs-out"),
    expects: Expect {
        breaks: &["fresh", "converges"],
        answered: (241, 241),
        view: (0, 0),
        drops: &[DropReason::Partition],
    },
};

pub(super) const LEASED: Preset = Preset {
    name: "a-lease-runs-out",
    title: "A lease expires",
    chapter: Chapter::Omissions,
    story: "An invalidation is lost, but each entry has a 3 s lease. The origin acknowledges the PUT \
        only when that lease has expired. No read is stale, but the writer waits.",
    watch: "The latency of the PUT.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"coherence": "lease", "lease_ms": 3000},
  "workload": {"requests": 80, "gap_ms": 200, "reads_per_mille": 1000, "keys": 1},
  "script": [
    {"at_ms": 1900, "do": "cut", "from": 0, "to": 1, "kinds": ["invalidate"], "until_ms": 3000},
    {"at_ms": 2000, "do": "request", "client": 4, "read": false, "key": 0}] }"#,
    counterpart: Some("lost-invalidation"),
    expects: Expect {
        breaks: &[],
        answered: (241, 241),
        view: (0, 0),
        drops: &[DropReason::Partition],
    },
};

pub(super) const OVERTAKEN: Preset = Preset {
    name: "overtaken-answer",
    title: "A race between fetch and invalidation",
    chapter: Chapter::Timing,
    story: "A race condition: an invalidation overtakes a slow reply from the origin. The edge cache \
        forwards the reply to the client but does not cache it, because it is already stale.",
    watch: "The invalidation arrives first, and the next GET is a cache miss.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "clients": 2,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"coherence": "invalidate"},
  "workload": {"requests": 0, "keys": 1},
  "script": [
    {"do": "slow", "from": 0, "to": 1, "kinds": ["fetched"], "extra_ms": 300, "until_ms": 200},
    {"at_ms": 10, "do": "request", "client": 4, "read": true, "key": 0},
    {"at_ms": 100, "do": "request", "client": 5, "read": false, "key": 0},
    {"at_ms": 600, "do": "request", "client": 4, "read": true, "key": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (3, 3),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const SLOW_CLOCK: Preset = Preset {
    name: "slow-clock-at-the-edge",
    title: "Clock drift stretches the TTL",
    chapter: Chapter::BeyondTheBound,
    story: "The TTL is 2 s, but one edge cache has extreme clock drift: its clock runs at half speed. \
        It serves each entry for 4 s, which violates bounded staleness.",
    watch: "A GET returns a value that was overwritten more than 2 s earlier.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"ttl_ms": 2000},
  "workload": {"requests": 150, "gap_ms": 60, "reads_per_mille": 900, "keys": 2},
  "script": [{"do": "drift", "node": 1, "ppm": -500000}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["bounded-stale", "fresh"],
        answered: (450, 450),
        view: (0, 0),
        drops: &[],
    },
};
