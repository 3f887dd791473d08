//! Damage that nobody finds.

use super::{Chapter, Expect, Preset};

pub(super) const NO_CHECKSUM: Preset = Preset {
    name: "no-checksum",
    title: "Message corruption without a checksum",
    chapter: Chapter::Omissions,
    story: "All messages of one backup are corrupted, and no checksum detects it. Undetected corruption \
        is a Byzantine failure. pBFT tolerates one: the corrupted votes never reach a quorum.",
    watch: "Votes for digests that nobody proposed: they never reach a quorum.",
    document: r#"
{ "script": [{ "do": "omit", "node": 3, "cause": "corruption", "checksum": false }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
