//! A leader that stays just under the timeout.

use super::{Chapter, Expect, Preset};

pub(super) const SLOW_PRIMARY: Preset = Preset {
    name: "slow-primary",
    title: "Performance attack by a slow primary",
    chapter: Chapter::Traitors,
    story: "A Byzantine primary delays each PRE-PREPARE by 300 ms, too little to trigger a timeout. \
        This performance attack violates neither safety nor liveness, but slows every request.",
    watch: "Response times rise sharply, and the view never changes.",
    document: r#"
{ "script": [{ "do": "corrupt", "node": 0, "behaviour": "slow-primary", "delay_ms": 300 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
