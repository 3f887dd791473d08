//! A DataNode's card: the blocks on its disk, and the tasks that it runs.

use super::super::names::{Attempt, Block};
use super::super::worker::{PIECES, Worker};
use super::{MOST, Run, attempt_name, block_name, counts_text, in_charge, is_up};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::stage::{Card, Cell, Cells, Fill, Hue, Row, Text, Tone};
use quorumscope_engine::t;

pub(super) fn card(run: &Run<'_>, node: NodeId, worker: &Worker) -> Card {
    let up = is_up(run, node);
    let mut card = run.card(node);
    let phase = worker.sketch().phase;
    let dead = |(_, master): (_, &super::Master)| !master.safe && !master.team.live(node);
    card.tag = match phase {
        _ if !up => Text::default(),
        _ if in_charge(run).is_some_and(dead) => {
            let tag = Text::from(t!("declared dead")).or(t!("dead?"));
            tag.toned(Tone::Warn).observed()
        }
        "idle" => t(phase).into(),
        "reducing" => Text::from(t("reduce")).toned(Tone::Active),
        "mapping" => Text::from(t("map")).toned(Tone::Active),
        _ => Text::from(t(phase)).toned(Tone::Active),
    };
    card.rows.push(blocks(run, worker, up));
    let maps = worker.maps.iter().map(|map| (map.attempt, map.tenths));
    let reduces = worker
        .reduces
        .iter()
        .map(|task| (task.attempt, task.tenths));
    let mut tasks = maps.chain(reduces).filter(|_| up);
    let meters = worker.context.settings.slots.min(2);
    for meter in 1..=meters {
        let task = tasks.next();
        let others = if meter == meters {
            tasks.by_ref().count()
        } else {
            0
        };
        card.rows.push(progress(task, others));
    }
    let doing = if up {
        doing(run, worker)
    } else {
        Text::default()
    };
    card.rows.push(Row::line(doing));
    card
}

/// The newest blocks on its disk, then those that it is writing.
fn blocks(run: &Run<'_>, worker: &Worker, up: bool) -> Row {
    let cell = |block: Block, fill, description| Cell {
        key: Some(block.into()),
        ..Cell::new(block_name(block), Hue::nth(block.into()), fill, description)
    };
    let more = worker.disk.len().saturating_sub(MOST);
    let mut cells = Vec::new();
    for (block, content) in worker.disk.iter().skip(more) {
        cells.push(Cell {
            flag: (!content.good()).then(|| t!("corrupted").into()),
            ..cell(*block, Fill::Solid, t!("block {block}", block))
        });
    }
    for block in worker.arriving().filter(|_| up) {
        let description = t!("block {block}, being written", block);
        cells.push(cell(block, Fill::Tentative, description));
    }
    let settings = &worker.context.settings;
    let replicas = (settings.blocks + settings.reduces) * settings.replication;
    let share = replicas.div_ceil(run.cast().count(super::WORKERS).into());
    Row::Cells(Cells {
        note: if cells.is_empty() {
            t!("no blocks")
        } else {
            ""
        }
        .into(),
        cells,
        more,
        extra_lines: u8::from(share > 3),
        keep_last: true,
        ..Cells::default()
    })
}

/// The bar of a task, and how many others have no bar.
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
        level: Some(f32::from(tenths) / f32::from(PIECES)),
        tone: Tone::Active,
        note,
    }
}

/// What its first task works on; without a task, what it keeps for others.
fn doing(run: &Run<'_>, worker: &Worker) -> Text {
    if let Some(map) = worker.maps.first() {
        let block = block_name(map.block);
        return match (map.asked, worker.disk.get(map.block)) {
            (Some((source, _)), _) => {
                let source = run.cast().short(source);
                Text::from(t!("reads {block} from {source}", block, source))
                    .or(format!("{block} ← {source}"))
                    .toned(Tone::Warn)
            }
            (None, Some(own)) if own.good() => {
                Text::from(t!("counts {block}, local", block)).or(t!("{block}, local", block))
            }
            _ => Text::from(t!("counts {block}, remote", block)).or(t!("{block}, remote", block)),
        };
    }
    if let Some(reduce) = worker.reduces.first() {
        let all = reduce.sources.len();
        let held = all - reduce.missing.len();
        return match held < all {
            true => {
                Text::from(t!("shuffle: {held} of {all}", held, all)).or(format!("{held}/{all}"))
            }
            false => counts_text(&reduce.sums),
        };
    }
    match (worker.outputs.len(), worker.journal.epoch) {
        (0, 0) => Text::default(),
        (0, epoch) => Text::from(t!("JournalNode · epoch {epoch}", epoch)),
        (count, _) => Text::from(t!("{count:# map output|# map outputs}", count))
            .or(t!("{count:# output|# outputs}", count)),
    }
}
