//! A replica comes back with nothing.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const EMPTY_DISK: Preset = Preset {
    name: "empty-disk",
    title: "State transfer after disk loss",
    chapter: Chapter::Crashes,
    story: "A backup restarts with an empty disk and recovers by state transfer. It fetches the last \
        stable checkpoint from a replica that certified it, and verifies the digest.",
    watch: "The backup installs the checkpoint without executing the requests that it covers.",
    document: r#"
{ "workload": { "requests": 12, "gap_ms": 200 }, "settings": { "checkpoint_interval": 4 },
  "script": [
    { "at_ms": 2000, "do": "crash", "node": 2 },
    { "at_ms": 2500, "do": "restart", "node": 2, "keeps": "nothing" }] }"#,
    counterpart: Some("all-forget"),
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (0, 0),
        drops: &[DropReason::Crashed],
    },
};
