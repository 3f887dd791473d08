//! The leader alone on its side.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const LOST_PRIMARY: Preset = Preset {
    name: "lost-primary",
    title: "A partition isolates the primary",
    chapter: Chapter::Partitions,
    story: "A network partition isolates the primary, and the three backups change to view 1. Without a \
        quorum the old primary commits nothing, so there is no split brain. It joins the new view \
        after the partition heals.",
    watch: "Two replicas act as primary, but only one has a quorum.",
    document: r#"{ "workload": { "requests": 12 }, "settings": { "checkpoint_interval": 4 },
  "script": [
    { "at_ms": 500, "do": "partition", "groups": [[0], [1, 2, 3]] },
    { "at_ms": 5000, "do": "heal" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (1, u32::MAX),
        drops: &[DropReason::Partition],
    },
};
