//! Batching under load.

use super::{Chapter, Expect, Preset};

pub(super) const MANY_CLIENTS: Preset = Preset {
    name: "many-clients",
    title: "Batching and checkpoints",
    chapter: Chapter::Normal,
    story: "Eight clients send 48 requests. With batching, the primary orders several waiting requests \
        under one sequence number. Every 10 sequence numbers, a checkpoint lets replicas discard \
        old log entries.",
    watch: "Fewer sequence numbers than requests, and a stable checkpoint that truncates the log.",
    document: r#"
{ "clients": 8, "settings": { "batch": 8 }, "workload": { "requests": 6, "gap_ms": 50 } }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (48, 48),
        view: (0, 0),
        drops: &[],
    },
};
