//! Duplication and reordering.

use super::{Chapter, Expect, Preset};

pub(super) const TWICE_AND_LATE: Preset = Preset {
    name: "twice-and-late",
    title: "Message duplication and reordering",
    chapter: Chapter::Omissions,
    story: "The network duplicates half of all messages and reorders them by up to 300 ms. Each \
        sender's vote counts once, and requests execute in sequence number order.",
    watch: "COMMITs arrive before PREPAREs, and no request is executed twice.",
    document: r#"{ "script": [
    { "do": "duplicate", "per_mille": 500, "within_ms": 400 },
    { "do": "reorder", "spread_ms": 300 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};
