//! A new leader that forgets what was prepared.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const LYING_NEW_VIEW: Preset = Preset {
    name: "lying-new-view",
    title: "An invalid NEW-VIEW is rejected",
    chapter: Chapter::Traitors,
    story: "The primary crashes, and its successor is Byzantine: its NEW-VIEW omits prepared requests. \
        The backups recompute the list from the VIEW-CHANGE certificates, reject the NEW-VIEW and \
        move to view 2.",
    watch: "Every honest replica rejects the NEW-VIEW.",
    document: r#"{ "nodes": 7,
  "script": [
    { "do": "corrupt", "node": 1, "behaviour": "lying-new-view" },
    { "at_ms": 700, "do": "crash", "node": 0 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (2, 2),
        drops: &[DropReason::Crashed],
    },
};
