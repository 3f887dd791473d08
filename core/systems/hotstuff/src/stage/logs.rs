//! The replicas' transcripts as tables.

use super::EMPTY;
use crate::audit::{GAP_VOTE, block_of};
use quorumscope_bft::stage::ranked;
use quorumscope_engine::audit::{Audit, Statement};
use quorumscope_engine::declarations::log_format::LogFormat;
use quorumscope_engine::model::stage::Text;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// A table for each view and kind of statement.
pub(crate) const LOG_FORMAT: LogFormat = LogFormat {
    heading,
    value,
    ..LogFormat::PLAIN
};

fn heading(audit: &Audit<'_>, statement: &Statement) -> String {
    let (kind, view) = (audit.kind(statement).title, statement.view);
    match statement.kind < GAP_VOTE {
        true => t!("{kind}, view {view}", kind, view),
        false => t!("{kind}, view {view}, after a gap", kind, view),
    }
}

fn value(world: &dyn World, audit: &Audit<'_>, statement: &Statement) -> (u64, Text) {
    let digest = block_of(statement).map_or(statement.value, |it| it.digest);
    let (rank, name) = ranked(world, audit, digest, EMPTY);
    (rank, name.into())
}
