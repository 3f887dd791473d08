//! The run that each demo opens on.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const CACHING: Preset = Preset {
    name: "caching",
    title: "Caching: the readers are far away",
    chapter: Chapter::Normal,
    story: "Clients in Tokyo, Sydney and Mumbai read from an origin in Virginia. A cache near them \
        shortens every read that it can serve. Once there are writes, it also serves stale values.",
    watch: "Add caches. Then lower the share of reads, so that there are writes.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 0},
  "latency": {"model": "regions", "places": ["virginia", "tokyo", "sydney", "mumbai"], "of": ["virginia", "tokyo", "sydney", "mumbai"], "round_trip_ms": [[30, 146, 198, 190], [146, 30, 106, 122], [198, 106, 30, 152], [190, 122, 152, 30]]},
  "settings": {"demo": "caching", "ttl_ms": 3000},
  "workload": {"requests": 20, "arrivals": "even", "rate_per_s": 12, "keys": 1} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (60, 60),
        view: (0, 0),
        drops: &[],
    },
};
