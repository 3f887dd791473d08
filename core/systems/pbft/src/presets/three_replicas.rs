//! One traitor is one too many for three.

use super::{Chapter, Expect, Preset};

pub(super) const THREE_REPLICAS: Preset = Preset {
    name: "three-replicas",
    title: "Three replicas: below the 3f + 1 bound",
    chapter: Chapter::BeyondTheBound,
    story: "One Byzantine fault needs 3f + 1 = 4 replicas. With three and a quorum of two, the \
        equivocating primary forms a quorum with each backup, and they commit conflicting proposals.",
    watch: "Two honest replicas execute different requests at one sequence number.",
    document: r#"{ "nodes": 3,
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[1], [2]] }] }"#,
    counterpart: Some("two-faced-held"),
    expects: Expect {
        breaks: &["agreement", "prepared-uniqueness", "answer"],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};
