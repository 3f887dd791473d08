//! What the primary is for: without its proposals.

use super::{Chapter, Expect, Preset};

pub(super) const WITHOUT_PRE_PREPARE: Preset = Preset {
    name: "without-pre-prepare",
    title: "Without the PRE-PREPARE phase",
    chapter: Chapter::BeyondTheBound,
    story: "A broken variant with no primary to impose a total order: each replica numbers requests as \
        they arrive. Four concurrent clients produce different orders, so no request reaches a \
        quorum and view changes repeat.",
    watch: "PREPAREs for different requests at one sequence number, and view changes without any fault.",
    document: r#"{ "clients": 4,
  "workload": { "requests": 3, "gap_ms": 0 },
  "settings": { "without_pre_prepare": true } }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (1, u32::MAX),
        drops: &[],
    },
};
