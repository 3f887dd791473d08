//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, On};
use quorumscope_engine::declarations::needs::{Need, need};

pub(crate) const ALL: &[Need] = &[
    need(
        &["lease_ms", "broken=early-ack"],
        &[Is("coherence", &["lease"])],
    ),
    need(&["points"], &[Is("routing", &["ring"])]),
    need(&["broken=herd"], &[On("coalesce")]),
];
