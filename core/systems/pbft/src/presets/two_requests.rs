//! A client that says different things to different replicas.

use super::{Chapter, Expect, Preset};

pub(super) const TWO_REQUESTS: Preset = Preset {
    name: "two-requests",
    title: "A Byzantine client reuses a timestamp",
    chapter: Chapter::Traitors,
    story: "A Byzantine client signs two different requests with one timestamp and sends each to half \
        of the replicas. The primary orders the one that it received. Execution is at most once per \
        timestamp, so all replicas execute that one and drop the other.",
    watch: "Backups forward the client's second request, but execute the first.",
    document: r#"{ "workload": { "requests": 2, "gap_ms": 100 },
  "script": [{ "do": "corrupt", "node": 4, "behaviour": "two-requests" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2, 2),
        view: (0, 0),
        drops: &[],
    },
};
