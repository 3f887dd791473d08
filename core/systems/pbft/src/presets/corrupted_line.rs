//! Damage that a checksum finds.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const CORRUPTED_LINE: Preset = Preset {
    name: "corrupted-line",
    title: "Message corruption, detected by checksum",
    chapter: Chapter::Omissions,
    story: "The network corrupts 10 % of all messages. The receiver detects this by the checksum and \
        discards the message, so corruption becomes an omission failure.",
    watch: "Corrupted messages are discarded on arrival; no wrong value is ever counted.",
    document: r#"{ "script": [{ "do": "omit", "cause": "corruption", "per_mille": 100 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[DropReason::Corruption],
    },
};
