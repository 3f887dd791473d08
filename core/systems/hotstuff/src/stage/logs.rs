//! Lays out the replicas' transcripts of signed statements as tables.

use super::{distinct_name, empty_name, last_with_requests};
use crate::audit::{COMMIT_VOTE, GAP_PREPARE_VOTE, GAP_VOTE, VOTE, block_of};
use quorumscope_bft::stage::ranked;
use quorumscope_engine::audit::{Audit, Statement};
use quorumscope_engine::declarations::log_format::LogFormat;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// The layout of transcripts, with a table for each view and kind of statement.
pub(crate) const LOG_FORMAT: LogFormat = LogFormat {
    heading,
    value,
    settles,
    ..LogFormat::PLAIN
};

/// Returns the position that a vote helps to settle, or `None` for other statements.
///
/// For a commit vote, the position is the block's height. For a vote in chained HotStuff it is the
/// view, because blocks of different views may be certified at one height without harm.
fn settles(statement: &Statement) -> Option<u64> {
    let block = block_of(statement)?;
    match statement.kind {
        COMMIT_VOTE => Some(block.height),
        VOTE => Some(block.view.into()),
        _ => None,
    }
}

fn heading(audit: &Audit<'_>, statement: &Statement) -> String {
    let kind = audit.kind(statement).title;
    let view = statement.view;
    if matches!(statement.kind, GAP_VOTE | GAP_PREPARE_VOTE) {
        t!("{kind}, view {view}, after a gap", kind, view)
    } else {
        t!("{kind}, view {view}", kind, view)
    }
}

/// Returns the rank and the name of the block that a statement is about.
fn value(world: &dyn World, audit: &Audit<'_>, statement: &Statement) -> (u64, Text) {
    let block = block_of(statement);
    let Some(block) = block.filter(|block| block.batch.is_empty()) else {
        let (rank, name) = ranked(
            world,
            audit,
            block.map_or(statement.value, |block| block.digest),
            empty_name(),
        );
        return (rank, name.into());
    };
    // An empty block has the rank of its branch.
    let (rank, _) = ranked(
        world,
        audit,
        last_with_requests(block).map_or(block.digest, |ancestor| ancestor.digest),
        empty_name(),
    );
    (rank, distinct_name(world, block).into())
}
