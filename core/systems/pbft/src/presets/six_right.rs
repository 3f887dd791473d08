//! The right quorum for six, split in halves.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const SIX_RIGHT: Preset = Preset {
    name: "six-right",
    title: "Six replicas, quorum of four: safe",
    chapter: Chapter::Partitions,
    story: "A network partition splits six replicas 3 and 3, with a client on each side. The quorum is \
        four, so neither side commits while the partition lasts.",
    watch: "Neither side commits; after the partition heals, they agree.",
    document: r#"{ "nodes": 6, "clients": 2, "workload": { "requests": 3 },
  "script": [
    { "do": "partition", "groups": [[0, 1, 2, 6], [3, 4, 5, 7]], "until_ms": 6000 }] }"#,
    counterpart: Some("six-wrong"),
    expects: Expect {
        breaks: &[],
        answered: (6, 6),
        view: (0, u32::MAX),
        drops: &[DropReason::Partition],
    },
};
