//! The latency and hit ratio of a CDN.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const FIRST: Preset = Preset {
    name: "hit-miss-stale",
    title: "Cache hits, misses and stale reads",
    chapter: Chapter::Timing,
    story: "A CDN has its origin in Virginia and three edge caches. A cache miss travels to the origin; \
        a cache hit takes 40 ms. After a write, the caches serve the stale entry until its 800 ms \
        TTL (time to live) expires.",
    watch: "The version of key x in each cache. The bar below it shrinks as its TTL runs out.",
    document: r#"
{
  "protocol": "cache",
  "latency": {"model": "regions", "places": ["virginia", "oregon", "frankfurt", "tokyo"], "of": ["virginia", "oregon", "frankfurt", "tokyo", "oregon", "frankfurt", "tokyo"], "round_trip_ms": [[40, 66, 90, 146], [66, 40, 142, 98], [90, 142, 40, 226], [146, 98, 226, 40]]},
  "settings": {"ttl_ms": 800},
  "workload": {"requests": 60, "gap_ms": 10, "reads_per_mille": 950, "keys": 3, "zipf_per_mille": 1500},
  "script": [{"at_ms": 110, "do": "request", "client": 4, "read": false, "key": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["fresh"],
        answered: (181, 181),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const AROUND: Preset = Preset {
    name: "around-the-world",
    title: "A CDN with eight sites",
    chapter: Chapter::Normal,
    story: "A content delivery network (CDN) has its origin in Virginia and an edge cache at each of \
        eight sites. At each site, the first GET for a key is a cache miss and travels to Virginia. \
        Later GETs are local cache hits.",
    watch: "The response time once the caches are warm.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 8},
  "clients": 8,
  "latency": {"model": "regions", "places": ["virginia", "oregon", "sao-paulo", "ireland", "frankfurt", "mumbai", "tokyo", "sydney"], "of": ["virginia", "virginia", "oregon", "sao-paulo", "ireland", "frankfurt", "mumbai", "tokyo", "sydney", "virginia", "oregon", "sao-paulo", "ireland", "frankfurt", "mumbai", "tokyo", "sydney"]},
  "settings": {"ttl_ms": 60000},
  "workload": {"requests": 40, "gap_ms": 200, "reads_per_mille": 1000} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (320, 320),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const WITHOUT: Preset = Preset {
    name: "without-edges",
    title: "Latency without a CDN",
    chapter: Chapter::Timing,
    story: "Clients at eight sites use the origin directly, without a CDN. Every request travels to \
        Virginia, so latency grows with distance.",
    watch: "The farther a site is from Virginia, the longer its requests travel.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 0},
  "clients": 8,
  "latency": {"model": "regions", "places": ["virginia", "oregon", "sao-paulo", "ireland", "frankfurt", "mumbai", "tokyo", "sydney"], "of": ["virginia", "virginia", "oregon", "sao-paulo", "ireland", "frankfurt", "mumbai", "tokyo", "sydney"]},
  "workload": {"requests": 40, "gap_ms": 200, "reads_per_mille": 1000} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (320, 320),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const FEW: Preset = Preset {
    name: "popular-few",
    title: "LRU hit ratio with Zipf popularity",
    chapter: Chapter::Normal,
    story: "An LRU (least recently used) cache holds 100 of 1000 keys. Popularity follows a Zipf \
        distribution: a few keys get many of the requests. A tenth of the keys gives a hit ratio \
        above one third.",
    watch: "The hit ratio, and the dashed line of its theoretical prediction.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "cast": {"edges": 1},
  "clients": 2,
  "settings": {"coherence": "invalidate", "capacity": 100},
  "workload": {"requests": 2500, "arrivals": "poisson", "rate_per_s": 200, "reads_per_mille": 1000, "keys": 1000} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5000, 5000),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const ALIKE: Preset = Preset {
    name: "all-keys-alike",
    title: "LRU hit ratio with uniform popularity",
    chapter: Chapter::Normal,
    story: "An LRU cache holds 100 of 1000 keys, but popularity is uniform: all keys are requested \
        equally often. The hit ratio is only 10 %.",
    watch: "The hit ratio, compared with Zipf popularity.",
    document: r#"
{
  "protocol": "cache",
  "until_ms": 60000,
  "cast": {"edges": 1},
  "clients": 2,
  "settings": {"coherence": "invalidate", "capacity": 100},
  "workload": {"requests": 2500, "arrivals": "poisson", "rate_per_s": 200, "reads_per_mille": 1000, "keys": 1000, "zipf_per_mille": 0} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5000, 5000),
        view: (0, 0),
        drops: &[],
    },
};
