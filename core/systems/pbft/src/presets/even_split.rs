//! A partition without a majority.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const EVEN_SPLIT: Preset = Preset {
    name: "even-split",
    title: "A partition with no quorum on either side",
    chapter: Chapter::Partitions,
    story: "A network partition splits the replicas 2 and 2. Neither side has a quorum of 3, so nothing \
        commits: pBFT stays safe but is unavailable. When the partition heals, the protocol resumes.",
    watch: "Nothing commits while the partition lasts.",
    document: r#"{ "script": [
    { "at_ms": 500, "do": "partition", "groups": [[0, 1], [2, 3]], "until_ms": 6000 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[DropReason::Partition],
    },
};
