//! One voice for a view far ahead.

use super::{Chapter, Expect, Preset};

pub(super) const FAR_VIEW: Preset = Preset {
    name: "far-view",
    title: "A VIEW-CHANGE 1000 views ahead",
    chapter: Chapter::Traitors,
    story: "A Byzantine backup repeatedly demands a view 1000 ahead. One replica cannot force a view \
        change. It takes f + 1, at least one of them honest, and the others then join the smallest \
        of their views.",
    watch: "VIEW-CHANGEs for views that no replica enters.",
    document: r#"{ "script": [
    { "do": "corrupt", "node": 3, "behaviour": "false-view-change", "ahead": 1000 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
