//! The optimisations of section 5.1.

use super::{Chapter, Expect, Preset};

pub(super) const SHORT_CUTS: Preset = Preset {
    name: "short-cuts",
    title: "Read-only requests and tentative execution",
    chapter: Chapter::Normal,
    story: "Two optimizations. Read-only requests skip ordering. With tentative execution, replicas \
        execute a write as soon as it is prepared. In return, the client waits for a quorum of \
        matching replies instead of f + 1.",
    watch: "Two message delays for a read and four for a write, instead of five.",
    document: r#"{ "latency": { "model": "constant", "ms": 40 },
  "workload": { "requests": 10, "reads_per_mille": 500 },
  "settings": { "tentative": true, "read_only": true } }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (10, 10),
        view: (0, 0),
        drops: &[],
    },
};
