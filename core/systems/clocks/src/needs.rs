//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, Never, On};
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[
    need(
        &["process_ms", "round_trips"],
        &[Is("mode", &["cristian", "ntp"])],
    ),
    need(&["tries", "min_delay_ms"], &[Is("mode", &["cristian"])]),
    need(&["gamma_ms"], &[Is("mode", &["berkeley"])]),
    need(
        &["slew", "broken=steps-back"],
        &[Is("mode", &["cristian", "ntp", "berkeley"])],
    ),
    need(
        &["restart.keeps=stale", "restart.lost_writes"],
        &[Never(text!(
            "these nodes lose all of their state or none, so use keeps = nothing"
        ))],
    ),
    need(&["broken=steps-back"], &[On("slew")]),
];
