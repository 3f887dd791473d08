//! A leader that leaves one replica out.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const WITHHELD_PROPOSALS: Preset = Preset {
    name: "withheld-proposals",
    title: "The primary ignores one backup",
    chapter: Chapter::Traitors,
    story: "A Byzantine primary withholds all messages from one backup. The other three replicas form a \
        quorum without it. Checkpoints and state transfer let it catch up.",
    watch: "One replica learns of decisions only through checkpoints.",
    document: r#"
{ "workload": { "requests": 12, "gap_ms": 200 }, "settings": { "checkpoint_interval": 4 },
  "script": [{ "do": "corrupt", "node": 0, "behaviour": "withhold", "to": [3] }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (0, u32::MAX),
        drops: &[DropReason::Withheld],
    },
};
