//! A quorum of 2f+1 where it is not enough.

use super::{Chapter, Expect, Preset};

pub(super) const FIVE_WRONG: Preset = Preset {
    name: "five-wrong",
    title: "Five replicas, quorum of three: unsafe",
    chapter: Chapter::BeyondTheBound,
    story: "Safety rests on quorum intersection: any two quorums must share an honest replica. 2f + 1 \
        is enough only when n = 3f + 1. Among five replicas, two quorums of three may share just \
        the Byzantine primary.",
    watch: "Two honest replicas execute different requests, although only one of five is Byzantine.",
    document: r#"{ "nodes": 5, "quorum": 3,
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[1, 2], [3, 4]] }] }"#,
    counterpart: Some("five-right"),
    expects: Expect {
        breaks: &["agreement", "prepared-uniqueness"],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};
