//! A primary that serves some and starves one.

use super::{Chapter, Expect, Preset};

pub(super) const IGNORED_CLIENT: Preset = Preset {
    name: "ignored-client",
    title: "Censorship: the primary ignores a client",
    chapter: Chapter::Traitors,
    story: "A Byzantine primary serves one client and censors the other. That client broadcasts its \
        request, and the backups forward it and start a timer for it. The timer expires however \
        busy the primary is, and a view change follows.",
    watch: "Requests of one client executed while the other waits, and then view 1.",
    document: r#"{ "clients": 2, "workload": { "requests": 6, "gap_ms": 100 },
  "script": [{ "do": "corrupt", "node": 0, "behaviour": "ignored-client", "client": 5 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (1, 1),
        drops: &[],
    },
};
