//! One slow link.

use super::{Chapter, Expect, Preset};

pub(super) const SLOW_LINK: Preset = Preset {
    name: "slow-link",
    title: "One slow link",
    chapter: Chapter::Timing,
    story: "The link from the primary to one backup adds 900 ms of latency. That backup receives the \
        others' PREPAREs and COMMITs long before the PRE-PREPARE.",
    watch: "One replica gets the votes before the proposal; the other three do not wait for it.",
    document: r#"{ "script": [{ "do": "slow", "from": 0, "to": 3, "extra_ms": 900 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
