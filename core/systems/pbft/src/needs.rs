//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::On;
use quorumscope_engine::declarations::needs::{LIMITED_BANDWIDTH, Need, need};

pub(crate) const ALL: &[Need] = &[
    need(&["request_bytes"], LIMITED_BANDWIDTH),
    need(&["macs"], &[On("audit")]),
    need(&["broken=reads-weak"], &[On("read_only")]),
    need(&["broken=mixes-views"], &[On("tentative")]),
];
