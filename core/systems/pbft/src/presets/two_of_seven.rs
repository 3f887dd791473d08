//! Two colluding traitors, held.

use super::{Chapter, Expect, Preset};

pub(super) const TWO_OF_SEVEN: Preset = Preset {
    name: "two-of-seven",
    title: "Two Byzantine replicas of seven: safe",
    chapter: Chapter::Traitors,
    story: "The primary and a backup collude: they send two groups conflicting proposals and vote for \
        both. Seven replicas tolerate f = 2, and only one group reaches the quorum of five.",
    watch: "The Byzantine replicas vote for both proposals; one proposal still lacks honest votes.",
    document: r#"{ "nodes": 7,
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[2, 3, 4], [5, 6]] },
    { "do": "corrupt", "node": 1, "behaviour": "two-faced", "camps": [[2, 3, 4], [5, 6]] }] }"#,
    counterpart: Some("three-of-seven"),
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};
