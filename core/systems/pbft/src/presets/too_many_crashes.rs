//! More crashes than f: safe, but at a standstill.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const TOO_MANY_CRASHES: Preset = Preset {
    name: "too-many-crashes",
    title: "Two of four crash: safe, but not live",
    chapter: Chapter::Crashes,
    story: "Two replicas crash, and the remaining two are not a quorum. Safety holds but liveness is \
        lost: nothing commits. At 6 s one replica restarts, and the service resumes.",
    watch: "Nothing commits until a third replica is back.",
    document: r#"{ "script": [
    { "at_ms": 500, "do": "crash", "node": 2 },
    { "at_ms": 500, "do": "crash", "node": 3 },
    { "at_ms": 6000, "do": "restart", "node": 3 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[DropReason::Crashed],
    },
};
