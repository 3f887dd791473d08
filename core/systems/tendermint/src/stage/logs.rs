//! The validators' transcripts as tables: one for each height, round and kind of message.

use super::EMPTY;
use crate::audit::PRECOMMIT;
use crate::message::NIL;
use quorumscope_bft::stage::ranked;
use quorumscope_engine::declarations::log_format::LogFormat;
use quorumscope_engine::t;

pub(crate) const LOG_FORMAT: LogFormat = LogFormat {
    // A value keeps its colour through all rounds of a height.
    topic: |it| [it.sequence, 0, u64::from(it.view) << 8 | u64::from(it.kind)],
    heading: |audit, it| {
        let kind = audit.kind(it).title;
        let slot = it.sequence;
        let round = it.view;
        t!("{kind}, height {slot}, round {round}", kind, slot, round)
    },
    value: |world, audit, it| {
        let (rank, name) = match it.value {
            NIL => (u64::MAX, "nil".into()),
            digest => ranked(world, audit, digest, EMPTY),
        };
        (rank, name.into())
    },
    settles: |it| (it.kind == PRECOMMIT).then_some(it.sequence),
};
