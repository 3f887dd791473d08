//! A NameNode's card: the tasks of its job, and what it knows of blocks and DataNodes.

use super::super::ledger::Change;
use super::super::namenode::NameNode;
use super::super::names::OperationId;
use super::super::{Hadoop, STANDBYS};
use super::{MAX_ITEMS, Run, block_name, is_up, task_name};
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// Task cells show their task numbers only if the phase has at most this many tasks.
const NUMBERED: usize = 5;

/// Builds a NameNode's card: its role, the maps and reduces of its oldest job, and its blocks.
pub(super) fn card(run: &Run<'_>, node: NodeId, namenode: &NameNode) -> Card {
    let up = is_up(run, node);
    let mut card = run.card(node);
    card.central = namenode.is_active();
    let epoch = namenode.journal.epoch();
    card.tag = match namenode.jobs.len() {
        _ if !up => Text::default(),
        _ if !namenode.is_active() => t!("standby").into(),
        _ if namenode.safe_mode => Text::from(t!("safe mode")).toned(Tone::Warn),
        _ if run.membership().count(STANDBYS) > 0 => t!("active · epoch {epoch}", epoch).into(),
        0 => t!("no job").into(),
        count => {
            let tag = Text::from(t!("{count:job running|# jobs running}", count));
            tag.or(t!("{count:# job|# jobs}", count))
                .toned(Tone::Active)
        }
    };
    card.rows = vec![
        tasks(run, namenode, false, up),
        tasks(run, namenode, true, up),
        storage(run, namenode, up),
    ];
    card
}

/// Returns how many maps or reduces of a NameNode's oldest job are done, and how many there are.
/// Without a running job, all count as done if the latest job has just finished.
pub(super) fn progress(run: &Run<'_>, namenode: &NameNode, reduce: bool) -> (usize, usize) {
    if let Some(job) = namenode.jobs.first() {
        let phase = &job.phases[usize::from(reduce)];
        return (phase.done, phase.tasks.len());
    }
    let settings = &namenode.context.settings;
    let total = if reduce {
        settings.reduces
    } else {
        settings.blocks
    } as usize;
    let last_edit = namenode.journal.log().last();
    let finished = last_edit.is_some_and(
        |entry| matches!(entry.change, Change::Finish(job, _) if !is_superseded(run, job)),
    );
    (if finished { total } else { 0 }, total)
}

/// Returns whether a job's client has begun another job. A NameNode that is down would not hear of
/// the new job.
fn is_superseded(run: &Run<'_>, job: OperationId) -> bool {
    let (client, number) = job;
    let Hadoop::Client(client) = run.node(client) else {
        return false;
    };
    let current = client.workflows.first();
    current.is_some_and(|workflow| workflow.op.number > number)
}

/// Returns a row with one cell for each map or reduce task. A long list starts near the first
/// unfinished task.
fn tasks(run: &Run<'_>, namenode: &NameNode, reduce: bool, up: bool) -> Row {
    let (done, total) = progress(run, namenode, reduce);
    let phase = namenode.jobs.first();
    let phase = phase.map(|job| &job.phases[usize::from(reduce)]);
    let mut row = Cells {
        label: if reduce { t!("reduces") } else { t!("maps") }.into(),
        ..Cells::default()
    };
    if phase.is_none() && done == 0 {
        row.note = "–".into();
        return Row::Cells(row);
    }
    let is_long = total > MAX_ITEMS && done < total;
    let first_shown = if is_long { done.saturating_sub(4) } else { 0 };
    for index in (first_shown..total).take(MAX_ITEMS) {
        let task = task_name(reduce, index as u32);
        let state = phase.and_then(|phase| phase.tasks.get(index));
        let runs = state.map_or(&[][..], |state| &state.runs);
        // Without a running job, the tasks have no state, and the finished job's tasks all show as
        // done.
        let (hue, fill, description) = match runs {
            _ if state.is_none_or(|state| state.done.is_some()) => {
                (Hue::GREEN, Fill::Solid, t!("{task} done", task))
            }
            [.., latest_run] if up => {
                let node = run.membership().short(latest_run.datanode);
                match latest_run.number {
                    1 => (
                        Hue::BLUE,
                        Fill::Tentative,
                        t!("{task} on {node}", task, node),
                    ),
                    number => {
                        let detail = t!("{task} on {node}, try {number}", task, node, number);
                        (Hue::ORANGE, Fill::Tentative, detail)
                    }
                }
            }
            _ => (Hue::SLATE, Fill::Empty, t!("{task} pending", task)),
        };
        let text = (total <= NUMBERED).then(|| (index + 1).to_string());
        row.cells.push(Cell {
            key: Some(index as u64),
            ..Cell::new(text.unwrap_or_default(), hue, fill, description)
        });
    }
    row.more = total - row.cells.len();
    Row::Cells(row)
}

/// Returns a row with the NameNode's blocks or the re-replication in progress, and the DataNodes
/// that it has declared dead. A standby shows its edit log instead.
fn storage(run: &Run<'_>, namenode: &NameNode, up: bool) -> Row {
    if !namenode.is_active() {
        let count = namenode.journal.log().len();
        let text = Text::from(t!("edit log: {count:# entry|# entries}", count));
        return Row::line(text.or(t!("{count:# entry|# entries}", count)));
    }
    let live = namenode.datanodes.live_count();
    let total = namenode.datanodes.all().count();
    if namenode.safe_mode {
        let text = Text::from(t!("{live} of {all} block reports", live, all = total));
        return Row::line(text.or(format!("{live}/{total}")));
    }
    let count = namenode.namespace.in_use();
    let replicas = namenode.context.settings.replication;
    let blocks = t!("{count:# block|# blocks}", count);
    let outputs = namenode.namespace.outputs_in_use();
    let text = match namenode.replicas.pending.first().filter(|_| up) {
        Some(replication) => {
            let block = block_name(replication.block);
            let text = Text::from(t!("re-replicating {block}", block));
            text.or(t!("copying {block}", block)).toned(Tone::Active)
        }
        None if count == 0 => t!("no blocks").into(),
        None if outputs > 0 => {
            let inputs = count.saturating_sub(outputs);
            Text::from(t!(
                "{inputs} input + {outputs:# output block|# output blocks}",
                inputs,
                outputs
            ))
            .or(blocks)
        }
        None => {
            let text = t!(
                "{blocks} × {replicas:# replica|# replicas}",
                blocks,
                replicas
            );
            Text::from(text).or(blocks)
        }
    };
    Row::Line(text, dead(run, namenode))
}

/// Returns a text that names or counts the DataNodes that the NameNode has declared dead.
pub(super) fn dead(run: &Run<'_>, namenode: &NameNode) -> Text {
    let mut dead = namenode
        .datanodes
        .all()
        .filter(|node| !namenode.datanodes.is_live(*node));
    let text = match (dead.next(), dead.count()) {
        (None, _) => String::new(),
        (Some(node), 0) => t!("{node} dead", node = run.membership().short(node)),
        (_, others) => t!("{count} dead", count = others + 1),
    };
    Text::from(text).toned(Tone::Bad)
}

/// Returns a NameNode's main value: the finished tasks of its job, or else its blocks.
pub(super) fn main_value(run: &Run<'_>, namenode: &NameNode) -> MainValue {
    let [maps, reduces] = [false, true].map(|reduce| progress(run, namenode, reduce));
    let done = maps.0 + reduces.0;
    let total = maps.1 + reduces.1;
    if !namenode.is_active() {
        MainValue::plain(t!("standby"))
    } else if namenode.safe_mode {
        MainValue::of_row(storage(run, namenode, true))
    } else if namenode.jobs.is_empty() && done == 0 {
        let count = namenode.namespace.in_use();
        MainValue::plain(Text::from(t!("{count:# block|# blocks}", count)).or(count.to_string()))
    } else {
        let text = Text::from(t!("{done} of {all} tasks", done, all = total))
            .or(format!("{done}/{total}"));
        MainValue::new(text, Hue::GREEN, done as f32 / total.max(1) as f32)
    }
}
