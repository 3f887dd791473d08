//! Promises that are forgotten.

use super::{Chapter, Expect, Preset};

pub(super) const ALL_FORGET: Preset = Preset {
    name: "all-forget",
    title: "All replicas lose their stable storage",
    chapter: Chapter::BeyondTheBound,
    story: "All four replicas restart with empty disks. None is Byzantine, but every committed request \
        is lost. Sequence numbers are reused for other requests, which violates agreement.",
    watch: "The same sequence number commits twice: before the restart and after it.",
    document: r#"{ "script": [
    { "at_ms": 1200, "do": "restart", "node": 0, "keeps": "nothing" },
    { "at_ms": 1200, "do": "restart", "node": 1, "keeps": "nothing" },
    { "at_ms": 1200, "do": "restart", "node": 2, "keeps": "nothing" },
    { "at_ms": 1200, "do": "restart", "node": 3, "keeps": "nothing" }] }"#,
    counterpart: Some("empty-disk"),
    expects: Expect {
        breaks: &["agreement", "prepared-uniqueness"],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};
