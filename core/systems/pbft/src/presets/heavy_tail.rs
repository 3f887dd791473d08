//! Latency with a heavy tail.

use super::{Chapter, Expect, Preset};

pub(super) const HEAVY_TAIL: Preset = Preset {
    name: "heavy-tail",
    title: "Heavy-tailed latency",
    chapter: Chapter::Timing,
    story: "Message latency is heavy-tailed (Pareto): at least 20 ms, usually a few tens, and rarely up \
        to 3 s. A quorum needs only the fastest replicas, so it masks most of the tail latency.",
    watch: "Messages that arrive long after their request has completed.",
    document: r#"{ "workload": { "requests": 12, "gap_ms": 200 },
  "latency": { "model": "pareto", "min_ms": 20, "shape": 1.1, "max_ms": 3000 } }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (0, u32::MAX),
        drops: &[],
    },
};
