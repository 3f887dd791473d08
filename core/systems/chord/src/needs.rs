//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::Never;
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[need(
    &[
        "restart.keeps=stale",
        "restart.keeps=nothing",
        "restart.lost_writes",
    ],
    &[Never(text!("these nodes keep nothing on a disk"))],
)];
