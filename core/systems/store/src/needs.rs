//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, On};
use quorumscope_engine::declarations::needs::{Need, need};

pub(crate) const ALL: &[Need] = &[
    need(
        &[
            "r",
            "w",
            "ask",
            "stamp",
            "repair",
            "write_back",
            "anti_entropy_ms",
            "sloppy",
            "hint_ms",
        ],
        &[Is("mode", &["quorum"])],
    ),
    need(
        &[
            "ack",
            "ship_ms",
            "failover",
            "failover_ms",
            "beat_ms",
            "broken=early-ack",
        ],
        &[Is("mode", &["primary"])],
    ),
    need(&["failover_ms"], &[Is("failover", &["timeout"])]),
    need(&["hint_ms"], &[On("sloppy")]),
    need(
        &["broken=too-few", "broken=first-wins"],
        &[Is("mode", &["quorum"])],
    ),
    need(
        &["broken=first-wins", "broken=last-wins"],
        &[Is("stamp", &["read-first", "own", "clock"])],
    ),
];
