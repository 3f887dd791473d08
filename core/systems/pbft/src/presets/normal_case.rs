//! Nothing goes wrong.

use super::{Chapter, Expect, Preset};

pub(super) const NORMAL_CASE: Preset = Preset {
    name: "normal-case",
    title: "The normal case",
    chapter: Chapter::Normal,
    story: "pBFT is state machine replication: all replicas execute the same requests in the same \
        order. Four replicas tolerate f = 1 Byzantine fault. Each request passes PRE-PREPARE, \
        PREPARE and COMMIT, and the client accepts f + 1 = 2 matching replies.",
    watch: "Five message delays from request to reply, and how each phase collects its quorum.",
    document: r#"{ "seed": 7 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
