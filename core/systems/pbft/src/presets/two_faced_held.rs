//! An equivocating leader, held.

use super::{Chapter, Expect, Preset};

pub(super) const TWO_FACED_HELD: Preset = Preset {
    name: "two-faced-held",
    title: "Equivocation by the primary",
    chapter: Chapter::Traitors,
    story: "This is equivocation: a Byzantine primary sends conflicting PRE-PREPAREs for one sequence \
        number, one to two backups and another to the third. Any two quorums of three share an \
        honest replica, so at most one proposal commits.",
    watch: "Two conflicting PRE-PREPAREs for one sequence number; only one reaches a quorum.",
    document: r#"{ "nodes": 4,
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[1, 2], [3]] }] }"#,
    counterpart: Some("three-replicas"),
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};
