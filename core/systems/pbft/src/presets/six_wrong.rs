//! A quorum of 2f+1 that needs no traitor to fork.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const SIX_WRONG: Preset = Preset {
    name: "six-wrong",
    title: "Six replicas, quorum of three: split brain",
    chapter: Chapter::BeyondTheBound,
    story: "Among six replicas, two quorums of three need not intersect. A network partition then \
        causes split brain: each side commits its own requests, with no Byzantine replica at all.",
    watch: "The two sides execute different requests, although every replica is honest.",
    document: r#"{ "nodes": 6, "clients": 2, "quorum": 3,
  "script": [{ "do": "partition", "groups": [[0, 1, 2, 6], [3, 4, 5, 7]] }] }"#,
    counterpart: Some("six-right"),
    expects: Expect {
        breaks: &["agreement"],
        answered: (10, 10),
        view: (3, u32::MAX),
        drops: &[DropReason::Partition],
    },
};
