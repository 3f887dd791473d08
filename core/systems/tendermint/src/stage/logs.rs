//! Formats the signed statements that validators have received as tables, with one table for each
//! height, round and kind of message.

use super::EMPTY;
use crate::audit::PRECOMMIT;
use crate::message::NIL;
use quorumscope_bft::stage::ranked;
use quorumscope_engine::declarations::log_format::LogFormat;
use quorumscope_engine::t;

pub(crate) const LOG_FORMAT: LogFormat = LogFormat {
    // A value keeps its colour through all rounds of a height.
    topic: |statement| {
        [
            statement.sequence,
            0,
            u64::from(statement.view) << 8 | u64::from(statement.kind),
        ]
    },
    heading: |audit, statement| {
        let kind = audit.kind(statement).title;
        let slot = statement.sequence;
        let round = statement.view;
        t!("{kind}, height {slot}, round {round}", kind, slot, round)
    },
    value: |world, audit, statement| {
        let (rank, name) = match statement.value {
            NIL => (u64::MAX, "nil".into()),
            digest => ranked(world, audit, digest, EMPTY),
        };
        (rank, name.into())
    },
    settles: |statement| (statement.kind == PRECOMMIT).then_some(statement.sequence),
};
