//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, On};
use quorumscope_engine::declarations::needs::{Need, need};

pub(crate) const ALL: &[Need] = &[
    need(&["gap_ms"], &[On("transfers")]),
    need(
        &["broken=no-channel-state", "broken=late-marker"],
        &[Is("algorithm", &["chandy-lamport"])],
    ),
];
