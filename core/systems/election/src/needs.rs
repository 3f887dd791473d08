//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, Never};
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[
    need(
        &["wait_ms", "broken=no-ok", "broken=wait-forever"],
        &[Is("algorithm", &["bully"])],
    ),
    need(
        &["broken=forward-all"],
        &[Is("algorithm", &["chang-roberts"])],
    ),
    need(&["broken=no-skip"], &[Is("algorithm", &["ring-list"])]),
    need(
        &[
            "restart.keeps=stale",
            "restart.keeps=nothing",
            "restart.lost_writes",
        ],
        &[Never(text!("these nodes keep nothing on a disk"))],
    ),
];
