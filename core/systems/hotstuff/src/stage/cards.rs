//! Builds the status cards of replicas and clients.
//!
//! A replica's card has four rows: the votes that it collects or else its status, its high QC and
//! lock, its latest blocks, and its view timer.

use super::{Run, block_name, contents, inscription};
use crate::block::Block;
use crate::node_view::{newest, stage};
use crate::replica::Replica;
use crate::spec::stages::index::{CERTIFIED, LOCKED};
use quorumscope_bft::stage::{batch_hue, client_card, client_main_value, vote_gauge};
use quorumscope_engine::drawing::stage::{Card, Cell, Cells, Fill, MainValue, Row, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// A card shows this many executed blocks, and at most as many above them.
const SHOWN: usize = 6;

pub(super) fn card(run: &Run<'_>, node: NodeId) -> Card {
    let Some(replica) = run.node(node).replica() else {
        return client_card(run.world, node);
    };
    let is_up = run.world.node_status(node).up;
    let view = replica.view;
    let leads = replica.leader() == node;
    let tag = if leads {
        Text::from(t!("leads view {view}", view))
            .or(t!("leader"))
            .toned(Tone::Good)
    } else {
        Text::from(t!("view {view}", view)).or(view.to_string())
    };
    let time_left = run.timeout_left(node).filter(|_| is_up);
    let leader = run.membership().short(replica.leader());
    let timer = Row::Meter {
        label: t!("leader {name}", name = leader).into(),
        level: time_left,
        tone: Tone::Plain,
        note: time_left.map_or("", |_| t!("timeout")).into(),
    };
    Card {
        tag,
        central: leads,
        rows: vec![
            vote_gauge(run.world, node, status(run, replica)),
            certificates(run, replica),
            branch(run, replica),
            timer,
        ],
        ..run.card(node)
    }
}

/// Says what a replica did last or is waiting for. The card shows this text while the replica
/// collects no votes.
pub(super) fn status(run: &Run<'_>, replica: &Replica) -> Text {
    let refused = replica.history.refused.as_ref();
    if let Some((_, lock)) = refused.filter(|refusal| refusal.0.view == replica.view) {
        let lock = block_name(run.world, lock);
        let full = t!("refuses: locked on {lock}", lock);
        return (Text::from(full).or(t!("lock {lock}", lock))).toned(Tone::Warn);
    }
    let voted_view = replica.voted.0;
    if replica.is_busy() {
        let block = newest(replica);
        // A chained vote moves the voter to the next view, so a vote of the previous view is still
        // current.
        let is_vote_current = voted_view + u32::from(replica.is_chained()) >= replica.view;
        if is_vote_current && block.view == voted_view && voted_view > 0 {
            let request = contents(run.world, block);
            return Text::from(t!("voted for {request}", request)).or(request);
        }
        let name = run.membership().short(replica.leader());
        return if replica.leader() == replica.id() {
            Text::from(t!("waiting"))
        } else {
            Text::from(t!("waits for {name}", name)).or(t!("waiting"))
        };
    }
    match last_executed(replica) {
        Some(block) => {
            let request = contents(run.world, block);
            Text::from(t!("executed {request}", request)).or(format!("✓ {request}"))
        }
        None => Text::from(t!("nothing executed")).or("–"),
    }
}

/// Returns the row with the high QC and the lock, each with the name and the colour of its block.
fn certificates(run: &Run<'_>, replica: &Replica) -> Row {
    let cell = |key, heading: &str, description, block: &Block| {
        let fill = match block.view {
            0 => Fill::Empty,
            _ => Fill::Tentative,
        };
        let hue = batch_hue(run.world, &block.batch);
        Cell {
            key: Some(key),
            heading: heading.into(),
            ..Cell::new(inscription(run.world, block), hue, fill, description)
        }
    };
    let high_block = &replica.high_qc.block;
    let lock = &replica.lock;
    let view = high_block.view;
    let request = contents(run.world, high_block);
    let description = t!("high QC: view {view}, {request}", view, request);
    let high_qc_cell = cell(1, t!("certified"), description, high_block);
    let view = lock.view;
    let request = contents(run.world, lock);
    let description = t!("lock: view {view}, {request}", view, request);
    let lock_cell = cell(2, t!("locked"), description, lock);
    Row::Cells(Cells {
        cells: vec![high_qc_cell, lock_cell],
        headings: true,
        ..Cells::default()
    })
}

/// Returns the row of blocks: the end of the replica's log in solid cells, and then the uncommitted
/// blocks of its newest branch.
pub(super) fn branch(run: &Run<'_>, replica: &Replica) -> Row {
    let log = &replica.log;
    let executed = replica.executed();
    let hidden = log.len().saturating_sub(SHOWN);
    let uncommitted = Vec::from_iter(newest(replica).branch_above(executed).take(SHOWN));
    let committed = log.since(hidden).map(|block| (block, Fill::Solid));
    let blocks = committed.chain(
        uncommitted
            .into_iter()
            .rev()
            .map(|block| (block, Fill::Tentative)),
    );
    let cells = Vec::from_iter(blocks.map(|(block, fill)| {
        let view = block.view;
        let request = contents(run.world, block);
        let description = match fill {
            Fill::Solid => t!("view {view}: {request}, committed", view, request),
            _ => t!("view {view}: {request}, not committed", view, request),
        };
        let hue = batch_hue(run.world, &block.batch);
        Cell {
            key: Some(block.height),
            ..Cell::new(inscription(run.world, block), hue, fill, description)
        }
    }));
    Row::Cells(Cells {
        note: if cells.is_empty() {
            t!("empty log")
        } else {
            ""
        }
        .into(),
        cells,
        more: hidden,
        keep_last: true,
        ..Cells::default()
    })
}

/// Returns the last executed block, preferring a recent block with requests to an empty one.
fn last_executed(replica: &Replica) -> Option<&Block> {
    let log = &replica.log;
    let mut recent = (0..log.len())
        .rev()
        .take(SHOWN)
        .filter_map(|index| log.get(index));
    Some(
        recent
            .find(|block| !block.batch.is_empty())
            .or(log.last())?,
    )
}

/// Returns the value that colours a node: the next requests that a replica will execute, or else
/// the last that it executed. The certificate, the lock and the commit each fill a third of the
/// node.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let Some(replica) = run.node(node).replica() else {
        return client_main_value(run.world, node);
    };
    let uncommitted = newest(replica).branch_above(replica.executed()).take(SHOWN);
    let (block, level) = match (
        uncommitted.filter(|block| !block.batch.is_empty()).last(),
        last_executed(replica),
    ) {
        (Some(block), _) => {
            let level = match stage(replica, block) {
                LOCKED => 2.0 / 3.0,
                CERTIFIED => 1.0 / 3.0,
                _ => 0.0,
            };
            (&**block, level)
        }
        (None, Some(block)) => (block, 1.0),
        (None, None) => return MainValue::default(),
    };
    MainValue::new(
        inscription(run.world, block),
        batch_hue(run.world, &block.batch),
        level,
    )
}
