//! A backup that accuses without cause.

use super::{Chapter, Expect, Preset};

pub(super) const FALSE_ALARMS: Preset = Preset {
    name: "false-alarms",
    title: "Spurious VIEW-CHANGE messages",
    chapter: Chapter::Traitors,
    story: "A Byzantine backup demands a view change every 400 ms although the primary works. A replica \
        joins only when f + 1 others ask, so the view stays the same.",
    watch: "VIEW-CHANGE messages that no other replica joins.",
    document: r#"{ "script": [{ "do": "corrupt", "node": 3, "behaviour": "false-view-change",
               "every_ms": 400 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
