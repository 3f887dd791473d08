//! A replica cut off, then back.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const CUT_OFF_MINORITY: Preset = Preset {
    name: "cut-off-minority",
    title: "A partition isolates one backup",
    chapter: Chapter::Partitions,
    story: "A network partition isolates one backup while the other three continue. When it heals, the \
        backup has missed whole checkpoints and catches up by state transfer.",
    watch: "How far it falls behind, and how it catches up.",
    document: r#"
{ "workload": { "requests": 12, "gap_ms": 300 }, "settings": { "checkpoint_interval": 4 },
  "script": [
    { "at_ms": 500, "do": "partition", "groups": [[0, 1, 2], [3]] },
    { "at_ms": 3500, "do": "heal" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (0, 0),
        drops: &[DropReason::Partition],
    },
};
