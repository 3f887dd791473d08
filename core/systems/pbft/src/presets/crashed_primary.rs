//! The leader stops.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const CRASHED_PRIMARY: Preset = Preset {
    name: "crashed-primary",
    title: "The primary crashes",
    chapter: Chapter::Crashes,
    story: "The primary crashes. The client times out and broadcasts its request. The backups time out \
        too and start a view change: three VIEW-CHANGE messages make the next replica primary.",
    watch: "How long the timeouts take, and which replica becomes primary.",
    document: r#"{ "script": [{ "at_ms": 500, "do": "crash", "node": 0 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (1, 1),
        drops: &[DropReason::Crashed],
    },
};
