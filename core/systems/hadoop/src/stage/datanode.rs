//! A DataNode's card: the blocks on its disk, and the tasks that it runs.

use super::super::datanode::{DataNode, TASK_STEPS};
use super::super::names::{Attempt, Block};
use super::{MAX_ITEMS, Run, attempt_name, block_name, counts_text, current_namenode, is_up};
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// Builds a DataNode's card: its blocks, the data that it works on, and up to two progress bars.
pub(super) fn card(run: &Run<'_>, node: NodeId, datanode: &DataNode) -> Card {
    let is_node_up = is_up(run, node);
    let mut card = run.card(node);
    let phase = datanode.summary().phase;
    let dead_tag = declared_dead(run, node);
    card.tag = match phase {
        _ if !is_node_up => Text::default(),
        _ if !dead_tag.is_empty() => dead_tag,
        "idle" if !datanode.outputs.is_empty() => {
            let count = datanode.outputs.len();
            Text::from(t!("{count:# map output|# map outputs}", count))
                .or(t!("{count:# output|# outputs}", count))
        }
        "idle" => t(phase).into(),
        "reducing" => reduce_phase(datanode).toned(Tone::Active),
        "mapping" => Text::from(t("map")).toned(Tone::Active),
        _ => Text::from(t(phase)).toned(Tone::Active),
    };
    card.rows.push(blocks(run, datanode, is_node_up));
    card.rows.push(if is_node_up {
        activity_row(run, datanode)
    } else {
        Row::line("")
    });
    let mut tasks = tasks(datanode).filter(|_| is_node_up);
    let meters = datanode.context.settings.slots.min(2);
    for meter in 1..=meters {
        let task = tasks.next();
        // The last meter also counts the tasks that have no meter of their own.
        let others = if meter == meters {
            tasks.by_ref().count()
        } else {
            0
        };
        card.rows.push(progress(task, others));
    }

    card
}

/// Returns the tag of a DataNode that the NameNode has declared dead, or an empty text for any
/// other DataNode.
pub(super) fn declared_dead(run: &Run<'_>, node: NodeId) -> Text {
    match current_namenode(run) {
        Some((_, namenode)) if !namenode.safe_mode && !namenode.datanodes.is_live(node) => {
            Text::from(t!("declared dead"))
                .or(t!("dead?"))
                .toned(Tone::Warn)
                .observed()
        }
        _ => Text::default(),
    }
}

/// Returns a row with the newest blocks on a DataNode's disk, followed by the blocks that it is
/// writing.
fn blocks(run: &Run<'_>, datanode: &DataNode, up: bool) -> Row {
    let namespace = current_namenode(run).map(|(_, namenode)| &namenode.namespace);
    let cell = |block: Block, fill, description| {
        let name = block_name(block);
        let text = if namespace.is_some_and(|namespace| namespace.is_output(block)) {
            Text::from(t!("{block} out", block = &name)).or(name)
        } else {
            name.into()
        };
        Cell {
            key: Some(block.into()),
            ..Cell::new(text, Hue::nth(block.into()), fill, description)
        }
    };
    let hidden = datanode.disk.len().saturating_sub(MAX_ITEMS);
    let mut cells = Vec::new();
    for (block, content) in datanode.disk.iter().skip(hidden) {
        cells.push(Cell {
            flag: (!content.is_intact()).then(|| t!("corrupted").into()),
            ..cell(*block, Fill::Solid, t!("block {block}", block))
        });
    }
    for block in datanode.arriving().filter(|_| up) {
        let description = t!("block {block}, being written", block);
        cells.push(cell(block, Fill::Tentative, description));
    }
    let settings = &datanode.context.settings;
    // Reserve a second line if the DataNode's share of all replicas will not fit in one.
    let replicas = (settings.blocks + settings.reduces) * settings.replication;
    let share = replicas.div_ceil(run.membership().count(super::DATANODES).into());
    Row::Cells(Cells {
        note: if cells.is_empty() {
            t!("no blocks")
        } else {
            ""
        }
        .into(),
        cells,
        more: hidden,
        extra_lines: u8::from(share > 3),
        keep_last: true,
        ..Cells::default()
    })
}

/// Returns a task's progress bar. `others` is the number of further tasks that are not shown.
fn progress(task: Option<(Attempt, u8)>, others: usize) -> Row {
    let Some((attempt, tenths)) = task else {
        return Row::meter("", None);
    };
    let note = match (others, attempt.number) {
        (0, 1) => Text::default(),
        (0, number) => Text::from(t!("try {number}", number)).toned(Tone::Warn),
        _ => format!("+{others}").into(),
    };
    Row::Meter {
        label: attempt_name(&attempt).into(),
        level: Some(f32::from(tenths) / f32::from(TASK_STEPS)),
        tone: Tone::Active,
        note,
    }
}

/// Returns the tag of a reducing DataNode, which shows the progress of the shuffle while its first
/// reduce task is still fetching.
fn reduce_phase(datanode: &DataNode) -> Text {
    match datanode
        .reduces
        .first()
        .filter(|task| !task.missing.is_empty())
    {
        Some(reduce) => {
            let total = reduce.sources.len();
            let fetched = total - reduce.missing.len();
            Text::from(t!("shuffle: {held} of {all}", held = fetched, all = total))
                .or(t!("shuffle"))
        }
        None => t("reduce").into(),
    }
}

/// Returns a row with the data and the progress of a DataNode's first task.
fn activity_row(run: &Run<'_>, datanode: &DataNode) -> Row {
    let map = datanode.maps.first().map(|map| map.tenths);
    let tenths = map.or(datanode.reduces.first().map(|task| task.tenths));
    let percent = |done| format!("{} %", u32::from(done) * 100 / u32::from(TASK_STEPS));
    let note = tenths.filter(|done| *done > 0).map(percent);
    Row::Line(data(run, datanode), note.unwrap_or_default().into())
}

/// Describes a DataNode's current data: a map's input block, a reduce's (word, count) pairs, or
/// else its last map output.
fn data(run: &Run<'_>, datanode: &DataNode) -> Text {
    if let Some(map) = datanode.maps.first() {
        let block = block_name(map.block);
        return match (map.pending_read, datanode.disk.get(map.block)) {
            (Some((source, _)), _) => {
                let source = run.membership().short(source);
                Text::from(t!("reads {block} from {source}", block, source))
                    .or(format!("{block} ← {source}"))
                    .toned(Tone::Warn)
            }
            (None, Some(local)) if local.is_intact() => {
                Text::from(t!("counts {block}, local", block)).or(t!("{block}, local", block))
            }
            _ => Text::from(t!("counts {block}, remote", block)).or(t!("{block}, remote", block)),
        };
    }
    let mut sums = datanode.reduces.iter().map(|reduce| &reduce.sums);
    if let Some(sums) = sums.find(|sums| sums.non_zero().next().is_some()) {
        return counts_text(sums);
    }
    match (datanode.outputs.last(), datanode.journal.epoch) {
        (Some((_, output)), _) => counts_text(&output.tally()),
        (None, 0) => Text::default(),
        (None, epoch) => Text::from(t!("JournalNode · epoch {epoch}", epoch)),
    }
}

/// Returns a DataNode's running attempts, each with its progress in tenths.
pub(super) fn tasks(datanode: &DataNode) -> impl Iterator<Item = (Attempt, u8)> {
    let maps = datanode.maps.iter().map(|task| (task.attempt, task.tenths));
    maps.chain(
        datanode
            .reduces
            .iter()
            .map(|task| (task.attempt, task.tenths)),
    )
}

/// Returns a DataNode's main value: its first task, filled by its progress, or else its latest
/// blocks, in the colour of the newest.
pub(super) fn main_value(datanode: &DataNode) -> MainValue {
    const LISTED: usize = 3;
    if let Some((attempt, tenths)) = tasks(datanode).next() {
        let short = format!(
            "{}{}",
            if attempt.reduce { 'r' } else { 'm' },
            attempt.task + 1
        );
        let text = Text::from(attempt_name(&attempt))
            .or(short)
            .toned(Tone::Active);
        return MainValue::new(text, Hue::BLUE, f32::from(tenths) / f32::from(TASK_STEPS));
    }
    let hidden = datanode.disk.len().saturating_sub(LISTED);
    let stored = datanode
        .disk
        .iter()
        .skip(hidden)
        .map(|(block, _)| (*block, 1.0));
    let blocks = Vec::from_iter(stored.chain(datanode.arriving().map(|block| (block, 0.0))));
    let Some(&(newest, level)) = blocks.last() else {
        return MainValue::default();
    };
    // This closure appends the number of blocks that are not named.
    let and = |names: String, hidden| match hidden {
        0 => names,
        _ => format!("{names} +{hidden}"),
    };
    let names = Vec::from_iter(blocks.iter().map(|block| block_name(block.0))).join(" ");
    let text =
        Text::from(and(names, hidden)).or(and(block_name(newest), hidden + blocks.len() - 1));
    MainValue::new(text, Hue::nth(newest.into()), level)
}
