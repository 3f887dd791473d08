//! Deliberate bugs of Chord's ring maintenance. The setting `broken` enables at most one.

use crate::rules::ZAVE;
use crate::spec::properties;
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A node never checks whether its predecessor is alive.
    pub(crate) const NO_RECTIFY: RemovableRule =
        RemovableRule::new("no-rectify", properties::IDEAL_RING)
            .term("Predecessor check")
            .counterexample(include_str!("../counterexamples/no-rectify.json"))
            .title("Never check the predecessor")
            .rule(
                "A node that is notified from beyond its predecessor pings that predecessor, and \
                 replaces it if it is silent.",
            )
            .omission(
                "{Who} is notified by {from}, but keeps {node} as its predecessor without checking \
                 that it is alive.",
            )
            .source(ZAVE)
            .setup(r#"{ "nodes": 4, "settings": { "stabilize_ms": 100 } }"#)
            .hint("Crash a member, and watch the predecessor of the next one.");

    /// A node that joins lists only its first successor.
    pub(crate) const SHORT_JOIN: RemovableRule =
        RemovableRule::new("short-join", properties::CONNECTED)
            .term("Full successor list")
            .counterexample(include_str!("../counterexamples/short-join.json"))
            .title("Join with one successor")
            .rule("A node that joins starts with a full successor list.")
            .omission(
                "{Who} joins with {node} as its only successor, and does not copy that node's \
                 list.",
            )
            .source(ZAVE)
            .setup(r#"{ "nodes": 5, "settings": { "outside": [2] } }"#)
            .hint("Let a node join, and crash its successor before it stabilizes.");

    /// A node adopts its successor's predecessor without querying it.
    pub(crate) const ADOPT_UNASKED: RemovableRule = RemovableRule::new(
        "adopt-unasked",
        properties::CONNECTED,
    )
    .term("Query before adopting")
    .counterexample(include_str!("../counterexamples/adopt-unasked.json"))
    .title("Adopt a successor without querying it")
    .rule("A node adopts a closer successor only after that node has answered a query.")
    .omission("{Who} replaces its successor {from} by {node} without checking that it is alive.")
    .source(ZAVE)
    .setup(r#"{ "nodes": 4, "settings": { "successors": 1, "outside": [0, 2], "lookups": 0 } }"#)
    .hint("Let a node join and stabilize, and crash it before its predecessor stabilizes.");
);
