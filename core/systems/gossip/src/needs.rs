//! What the settings, arguments and removable rules need in order to have an effect.

use crate::node::UNDO_BUDGET;
use quorumscope_engine::declarations::needs::Condition::{Is, Within};
use quorumscope_engine::declarations::needs::{Need, need};

pub(crate) const ALL: &[Need] = &[
    need(&["k"], &[Is("spread", &["rumour"])]),
    need(
        &["broken=one-entry", "broken=sum-merge"],
        &[Is("data_type", &["g-counter", "pn-counter"])],
    ),
    need(
        &["broken=no-tie-break"],
        &[Is("data_type", &["lww-register"])],
    ),
    need(&["broken=no-tombstones"], &[Is("data_type", &["or-set"])]),
    need(
        &["restart.lost_writes"],
        &[Within(|it| {
            (UNDO_BUDGET / (usize::from(it.servers()) + 1) + 1) as i64
        })],
    ),
];
