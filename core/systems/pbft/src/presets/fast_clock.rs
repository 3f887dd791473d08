//! A clock that runs too fast.

use super::{Chapter, Expect, Preset};

pub(super) const FAST_CLOCK: Preset = Preset {
    name: "fast-clock",
    title: "Clock drift: ten times too fast",
    chapter: Chapter::Timing,
    story: "Clock drift makes one backup's timers expire ten times too early: a timing failure. It \
        repeatedly asks for a view change, but f replicas alone cannot force one.",
    watch: "One replica asks for a view change; the other three stay in their view.",
    document: r#"{ "script": [{ "do": "drift", "node": 3, "ppm": 9000000 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};
