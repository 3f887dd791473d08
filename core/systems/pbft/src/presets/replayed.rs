//! Old messages again.

use super::{Chapter, Expect, Preset};

pub(super) const REPLAYED: Preset = Preset {
    name: "replayed",
    title: "A replay attack",
    chapter: Chapter::Traitors,
    story: "A Byzantine primary replays each of its messages 700 ms later. The replay attack has no \
        effect: no PRE-PREPARE, vote or request is accepted twice.",
    watch: "Replayed messages that change nothing.",
    document: r#"
{ "script": [{ "do": "corrupt", "node": 0, "behaviour": "replay", "after_ms": 700 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
