//! The right quorum for five.

use super::{Chapter, Expect, Preset};

pub(super) const FIVE_RIGHT: Preset = Preset {
    name: "five-right",
    title: "Five replicas, quorum of four: safe",
    chapter: Chapter::Traitors,
    story: "The primary of five replicas equivocates. With a quorum of four, any two quorums share an \
        honest replica. Neither conflicting proposal gets four votes, and a view change follows.",
    watch: "Neither proposal gets four votes. With a quorum of 2f + 1 = 3, both would commit.",
    document: r#"{ "nodes": 5,
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[1, 2], [3, 4]] }] }"#,
    counterpart: Some("five-wrong"),
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (1, u32::MAX),
        drops: &[],
    },
};
