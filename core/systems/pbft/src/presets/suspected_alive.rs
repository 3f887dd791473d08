//! A live leader that is too slow.

use super::{Chapter, Expect, Preset};

pub(super) const SUSPECTED_ALIVE: Preset = Preset {
    name: "suspected-alive",
    title: "False positive: a live primary is suspected",
    chapter: Chapter::Timing,
    story: "Every message from the primary is delayed by 2.5 s: a timing failure. The primary is honest \
        and alive, but is replaced anyway. A timeout cannot distinguish a slow node from a crashed \
        one.",
    watch: "A view change, although no replica crashed.",
    document: r#"
{ "script": [{ "at_ms": 500, "do": "slow", "from": 0, "extra_ms": 2500, "until_ms": 8000 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (1, 1),
        drops: &[],
    },
};
