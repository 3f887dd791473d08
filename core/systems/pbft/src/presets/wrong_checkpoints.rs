//! Without a stable checkpoint the window never moves.

use super::{Chapter, Expect, Preset};

pub(super) const WRONG_CHECKPOINTS: Preset = Preset {
    name: "wrong-checkpoints",
    title: "No stable checkpoint: the service stalls",
    chapter: Chapter::BeyondTheBound,
    story: "Two Byzantine replicas of four send a wrong digest in every CHECKPOINT. No digest gets \
        three votes, so no checkpoint becomes stable and the watermarks never advance. The service \
        stalls when its window of four sequence numbers is full.",
    watch: "Exactly four requests complete, and then none.",
    document: r#"{ "workload": { "requests": 10, "gap_ms": 100 },
  "settings": { "checkpoint_interval": 2, "window": 4 },
  "script": [
    { "do": "corrupt", "node": 2, "behaviour": "lying-checkpoint" },
    { "do": "corrupt", "node": 3, "behaviour": "lying-checkpoint" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (4, 4),
        view: (0, u32::MAX),
        drops: &[],
    },
};
