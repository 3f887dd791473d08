//! What the watermarks are for.

use super::{Chapter, Expect, Preset};

pub(super) const SKIPPED_NUMBERS: Preset = Preset {
    name: "skipped-numbers",
    title: "A sequence number above the high watermark",
    chapter: Chapter::Traitors,
    story: "A Byzantine primary skips a million sequence numbers to exhaust them. Backups reject any \
        number above the high watermark, so the request waits for a view change. The new primary \
        starts at sequence number 1.",
    watch: "PRE-PREPAREs that no backup accepts, then sequence number 1 in view 1.",
    document: r#"{ "workload": { "requests": 2, "gap_ms": 100 },
  "script": [{ "do": "corrupt", "node": 0, "behaviour": "skipped-numbers", "ahead": 1000000 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2, 2),
        view: (1, 1),
        drops: &[],
    },
};
