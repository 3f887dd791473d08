//! State transfer from a liar.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const WRONG_STATE: Preset = Preset {
    name: "wrong-state",
    title: "State transfer from a Byzantine replica",
    chapter: Chapter::Traitors,
    story: "After a partition, replica 3 needs a state transfer. The first replica that it asks is \
        Byzantine and sends a wrong state with a valid checkpoint certificate. The digest does not \
        match, so replica 3 asks the next one.",
    watch: "The wrong state is rejected, and another replica is asked.",
    document: r#"{ "latency": { "model": "constant", "ms": 10 },
  "workload": { "requests": 20, "gap_ms": 100 },
  "settings": { "checkpoint_interval": 2 },
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "lying-state" },
    { "until_ms": 1500, "do": "partition", "groups": [[0, 1, 2], [3]] }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (20, 20),
        view: (0, 0),
        drops: &[DropReason::Partition],
    },
};
