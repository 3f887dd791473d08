//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, On};
use quorumscope_engine::declarations::needs::{Need, need};

pub(crate) const ALL: &[Need] = &[
    need(&["failover_ms"], &[On("standbys")]),
    need(
        &["broken=counts-both"],
        &[Is("backups", &["near-end", "gap", "late"])],
    ),
];
