//! The leader says nothing, and nobody can tell why.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const SILENT_PRIMARY: Preset = Preset {
    name: "silent-primary",
    title: "A fail-silent primary",
    chapter: Chapter::Crashes,
    story: "The primary is fail-silent: it keeps running and receiving, but sends nothing. The backups \
        cannot distinguish this from a crash, and replace it by a view change.",
    watch: "The same view change as after a crash, though the old primary still runs.",
    document: r#"{ "script": [{ "at_ms": 500, "do": "silence", "node": 0 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (1, 1),
        drops: &[DropReason::Silent],
    },
};
