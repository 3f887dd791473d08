//! A backup that votes for everything.

use super::{Chapter, Expect, Preset};

pub(super) const DOUBLE_VOTE: Preset = Preset {
    name: "double-vote",
    title: "Equivocation by a backup: a double vote",
    chapter: Chapter::Traitors,
    story: "A Byzantine backup votes twice at every sequence number: for the proposed request and for a \
        digest that nobody proposed. Votes are counted per digest, so the second never reaches a \
        quorum.",
    watch: "A vote for an unknown digest beside every quorum.",
    document: r#"{ "script": [{ "do": "corrupt", "node": 2, "behaviour": "double-vote" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};
