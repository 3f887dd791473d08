//! A partition that delays instead of losing.

use super::{Chapter, Expect, Preset};

pub(super) const HELD_BACK: Preset = Preset {
    name: "held-back",
    title: "A partition that delays messages",
    chapter: Chapter::Partitions,
    story: "This network partition buffers messages instead of dropping them. When it heals, they all \
        arrive at once: stale votes, and the VIEW-CHANGE messages sent in the meantime.",
    watch: "Messages wait at the partition, and all arrive when it heals.",
    document: r#"{ "script": [
    { "at_ms": 500, "do": "partition", "groups": [[0, 1], [2, 3]], "hold": true,
      "until_ms": 3000 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};
