//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, Never};
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[
    need(&["broken=without-own"], &[Is("algorithm", &["om"])]),
    need(&["broken=no-deadline"], &[Is("algorithm", &["sm"])]),
    need(&["broken=never-firm"], &[Is("algorithm", &["king3"])]),
    need(
        &["restart.keeps=stale", "restart.lost_writes"],
        &[Never(text!(
            "these nodes lose all of their state or none, so use keeps = nothing"
        ))],
    ),
];
