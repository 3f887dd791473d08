//! A partition in one direction.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const ONE_WAY: Preset = Preset {
    name: "one-way",
    title: "An asymmetric partition",
    chapter: Chapter::Partitions,
    story: "In this asymmetric network partition the primary receives from the backups, but cannot \
        reach them. It receives their VIEW-CHANGE messages and joins the view that replaces it.",
    watch: "Messages reach replica 0, and none from it reach another replica.",
    document: r#"{ "workload": { "requests": 12 }, "settings": { "checkpoint_interval": 4 },
  "script": [
    { "at_ms": 500, "do": "partition", "groups": [[1, 2, 3], [0]], "one_way": true,
      "until_ms": 5000 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (1, u32::MAX),
        drops: &[DropReason::Partition],
    },
};
