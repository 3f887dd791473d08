//! A client that makes primaries look bad.

use super::{Chapter, Expect, Preset};

pub(super) const UNVERIFIABLE: Preset = Preset {
    name: "unverifiable",
    title: "A Byzantine client forces view changes",
    chapter: Chapter::Traitors,
    story: "A Byzantine client authenticates its requests so that replicas 1 and 2 cannot verify them. \
        They reject the honest primary's PRE-PREPARE, and later requests wait for a view change \
        each time. Safety holds, but the honest client is served slowly.",
    watch: "Rejected PRE-PREPAREs, and honest primaries that are replaced.",
    document: r#"{ "clients": 2, "workload": { "requests": 3, "gap_ms": 100 },
  "script": [{ "do": "corrupt", "node": 4, "behaviour": "unverifiable" }], "until_ms": 10000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (3, 3),
        view: (1, 100),
        drops: &[],
    },
};
