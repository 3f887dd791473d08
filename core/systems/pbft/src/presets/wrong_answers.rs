//! A replica that answers falsely.

use super::{Chapter, Expect, Preset};

pub(super) const WRONG_ANSWERS: Preset = Preset {
    name: "wrong-answers",
    title: "A Byzantine replica sends wrong replies",
    chapter: Chapter::Traitors,
    story: "A Byzantine replica replies to every request with a wrong result. The client accepts a \
        result only with f + 1 matching replies, so at least one is from an honest replica.",
    watch: "One wrong reply to every request, which the client ignores.",
    document: r#"{ "script": [{ "do": "corrupt", "node": 2, "behaviour": "corrupt-reply" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
