//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, On};
use quorumscope_engine::declarations::needs::{Need, need};

pub(crate) const ALL: &[Need] = &[
    need(&["broken=reads-at-once"], &[Is("reads", &["index"])]),
    need(&["broken=old-snapshot"], &[On("snapshot_every")]),
    need(&["broken=changes-at-once"], &[Is("change", &["single"])]),
    need(&["votes"], &[On("terms")]),
];
