//! Hadoop's charts: block placement, task attempts, the shuffle and the word counts.

mod layers;
mod speculation;

use super::content::WORDS;
use super::spec::settings;
use super::{DATANODES, stages};
use crate::namenode::datanodes::rack;
use crate::names::{MAP_TASK, REDUCE_TASK};
use crate::spec::properties;
use litemap::LiteMap;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{
    Axis, Bars, Chart, ChartShape, ChartSource, Head, Key, Lanes, Look, Matrix, Piece, Plot,
};
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::trace::annotation::{Annotation, Task};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// The charts, in tab order.
pub(super) const ALL: &[&Chart] = &[
    &BLOCKS,
    &TASKS,
    &SHUFFLE,
    &WORD_COUNTS,
    &speculation::BACKUPS,
    &layers::LAYERS,
    &demo::curve::CHART,
];

const BLOCKS: Chart = Chart::new("blocks", ChartSource::Run(blocks))
    .title("Blocks")
    .question("Where are the replicas of each block?");

const IN_TRANSIT: u8 = 1;
const CORRUPTED: u8 = 2;
const REPLICA_LEGEND: &[Key] = &[
    key(text!("stored"), Look::Main),
    key("in transit", Look::Faint),
    key(text!("corrupted"), Look::Bad),
];

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}

/// Returns a row header for each DataNode, grouped by rack.
fn datanode_heads(world: &dyn World) -> impl Iterator<Item = Head> + '_ {
    let scenario = world.scenario();
    let membership = &scenario.membership;
    let racks = settings(&scenario.settings, membership).racks;
    let nodes = membership.nodes_of(DATANODES);
    let first_datanode = nodes.start;
    let count = nodes.len() as u32;
    nodes.map(NodeId).map(move |node| Head {
        name: membership.short(node),
        node: Some(node),
        group: rack(node.0 - first_datanode, count, racks),
        note: if world.node_status(node).up {
            ""
        } else {
            t!("down")
        }
        .into(),
        is_lost: false,
    })
}

/// Builds the matrix of replicas, with a row for each DataNode and a column for each block.
fn blocks(world: &dyn World) -> Plot {
    let replication =
        settings(&world.scenario().settings, &world.scenario().membership).replication as usize;
    // Count the intact replicas of each block on live DataNodes. Lost blocks are on no disk, so
    // they are entered first to get a column.
    let mut replicas: LiteMap<u64, usize> = LiteMap::new();
    for block in lost_blocks(world) {
        replicas.insert(block, 0);
    }
    let mut held = Vec::new();
    let mut arriving = Vec::new();
    for head in datanode_heads(world) {
        let is_up = head.note.is_empty();
        let details = head
            .node
            .map(|node| world.details(node))
            .unwrap_or_default();
        let log = details.log.iter().map(|cell| {
            let state = match (cell.stage, cell.value.as_deref()) {
                (Some(stages::ALLOCATED), _) => IN_TRANSIT,
                (_, Some("corrupted")) => CORRUPTED,
                _ => 0,
            };
            (cell.slot, state)
        });
        let log: Vec<(u64, u8)> = log.collect();
        for (block, state) in &log {
            let ids = replicas.get(block).copied().unwrap_or(0);
            replicas.insert(*block, ids + usize::from(is_up && *state == 0));
            if is_up && *state == IN_TRANSIT {
                arriving.push(*block);
            }
        }
        held.push((head, log));
    }
    // Build one row for each DataNode, and then one column header for each block.
    let ids: Vec<u64> = replicas.keys().copied().collect();
    let rows = held.into_iter().map(|(head, log)| {
        let mut states = vec![None; ids.len()];
        for (block, state) in log {
            if let Ok(index) = ids.binary_search(&block) {
                states[index] = Some(state);
            }
        }
        (head, states)
    });
    let rows = rows.collect();
    // A block is not lost while a replica is still on its way to a disk.
    let is_lost = |block: &u64| replicas.get(block) == Some(&0) && !arriving.contains(block);
    let lost = ids.iter().filter(|block| is_lost(block)).count();
    let column = |(block, count): (&u64, &usize)| Head {
        name: block.to_string(),
        note: match count {
            _ if is_lost(block) => t!("lost").into(),
            count if *count < replication => t!("{count} of {wanted}", count, wanted = replication),
            _ => String::new(),
        },
        is_lost: is_lost(block),
        ..Head::default()
    };
    let columns: Vec<Head> = replicas.iter().map(column).collect();
    let incomplete = columns
        .iter()
        .filter(|column| !column.note.is_empty())
        .count();
    Plot {
        caption: replication_summary(ids.len(), lost, incomplete - lost, replication),
        shape: ChartShape::Matrix(Matrix {
            of: (text!("DataNode"), text!("block")),
            states: REPLICA_LEGEND,
            rows,
            columns,
        }),
    }
}

/// Returns the blocks that are no longer on any disk. The durability checker reports only the first
/// few, so blocks that a NameNode lists without a replica are added.
fn lost_blocks(world: &dyn World) -> Vec<u64> {
    let properties = world.properties().iter();
    let durable = properties.filter(|property| property.promise.name == properties::DURABLE.name);
    let witnesses = durable.flat_map(|property| &property.witnesses);
    let mut blocks: Vec<u64> = witnesses.map(|witness| witness.sequence).collect();
    if blocks.is_empty() {
        return blocks;
    }
    for namenode in 0..world.scenario().membership.nodes_of(DATANODES).start {
        let state = world.visuals().state(NodeId(namenode));
        let listed = state["blocks"].as_array().into_iter().flatten();
        let missing = listed.filter(|block| block["replicas"][0].is_null());
        blocks.extend(missing.filter_map(|block| block["block"].as_u64()));
    }
    blocks
}

/// Returns a sentence with the numbers of lost and under-replicated blocks.
fn replication_summary(
    total: usize,
    lost: usize,
    under_replicated: usize,
    replication: usize,
) -> String {
    match (total, under_replicated) {
        (total, 0) if lost > 0 => t!(
            "{lost} of {all:# block|# blocks} {lost:has|have} no intact replica on a live DataNode.",
            lost,
            all = total
        ),
        (total, under_replicated) if lost > 0 => t!(
            "{lost} of {all} blocks {lost:has|have} no intact replica on a live DataNode, and {short} \
                {short:is|are} under-replicated.",
            lost,
            all = total,
            short = under_replicated
        ),
        (0, _) => t!("No block has been written yet.").into(),
        (total, 0) => t!(
            "{all:# block|# blocks}, each with {wanted:# live replica|# live replicas}.",
            all = total,
            wanted = replication
        ),
        (total, under_replicated) => t!(
            "{short} of {all} blocks {short:is|are} under-replicated: the replication factor is {wanted}.",
            short = under_replicated,
            all = total,
            wanted = replication
        ),
    }
}

const TASKS: Chart = Chart::new("tasks", ChartSource::Run(tasks))
    .title("Tasks")
    .question("Which DataNode runs which task?");

const DROPPED: u8 = 2;
const DOWN: u8 = 3;
const TASK_LEGEND: &[Key] = &[
    key(text!("map"), Look::Main),
    key(text!("reduce"), Look::Good),
    key(text!("killed or lost"), Look::Faint),
    key(text!("down"), Look::Bad),
];

/// Builds a lane for each DataNode from the run's history, with its task attempts and its downtime.
fn tasks(world: &dyn World) -> Plot {
    let now = world.now();
    let first_datanode = world.scenario().membership.nodes_of(DATANODES).start;
    let mut rows: Vec<(Head, Vec<Piece>)> = datanode_heads(world)
        .map(|head| (head, Vec::new()))
        .collect();
    // Per DataNode, the open intervals: a task (`None` while down) and its start time.
    let mut open: Vec<Vec<(Option<Task>, Time)>> = vec![Vec::new(); rows.len()];
    for event in world.history() {
        let Some(index) = event.node.0.checked_sub(first_datanode).map(usize::from) else {
            continue;
        };
        let (Some(open), Some((_, intervals))) = (open.get_mut(index), rows.get_mut(index)) else {
            continue;
        };
        match event.annotation {
            Annotation::Began(task) => open.push((Some(task), event.at)),
            Annotation::Ended(task, is_useful) => {
                if let Some(position) = open
                    .iter()
                    .position(|(running_task, _)| *running_task == Some(task))
                {
                    let (_, since) = open.remove(position);
                    intervals.push(interval(Some(task), since, event.at, is_useful));
                }
            }
            Annotation::Down => {
                let lost = open
                    .drain(..)
                    .map(|(task, since)| interval(task, since, event.at, false));
                intervals.extend(lost);
                open.push((None, event.at));
            }
            Annotation::Up => {
                let down = open
                    .drain(..)
                    .map(|(task, since)| interval(task, since, event.at, true));
                intervals.extend(down);
            }
            Annotation::Fetched(..) | Annotation::Suspects(..) => {}
        }
    }
    let running = open
        .iter()
        .flatten()
        .filter(|(task, _)| task.is_some())
        .count();
    // Intervals that are still open end at the present instant.
    for ((_, intervals), open) in rows.iter_mut().zip(open) {
        intervals.extend(
            open.into_iter()
                .map(|(task, since)| interval(task, since, now, true)),
        );
    }
    let intervals = rows.iter().flat_map(|(_, intervals)| intervals);
    let dropped = intervals
        .filter(|interval| interval.state == DROPPED)
        .count();
    Plot {
        caption: t!(
            "{running:# task is|# tasks are} running. {dropped:# attempt was|# attempts were} killed or lost.",
            running,
            dropped
        ),
        shape: ChartShape::Lanes(Lanes {
            until: now,
            states: TASK_LEGEND,
            rows,
        }),
    }
}

/// Returns one interval of a DataNode's lane: a task attempt, or downtime if `task` is `None`.
/// `is_useful` is false for an attempt that was killed or lost.
fn interval(task: Option<Task>, from: Time, to: Time, is_useful: bool) -> Piece {
    let Some(task) = task else {
        let state = DOWN;
        let name = t!("down").into();
        return Piece {
            from,
            to,
            state,
            name,
            ticks: Vec::new(),
        };
    };
    let kind = TASK_LEGEND[usize::from(task.kind)].name;
    let name = format!("{} {}", t(kind), task.number + 1);
    Piece {
        from,
        to,
        state: if is_useful { task.kind } else { DROPPED },
        name: match task.attempt {
            1 => name,
            attempt => t!("{task}, attempt {attempt}", task = name, attempt),
        },
        ticks: Vec::new(),
    }
}

const SHUFFLE: Chart = Chart::new("shuffle", ChartSource::Run(shuffle))
    .title("Shuffle")
    .question("Why does every reduce task wait for every map task?");

const SHUFFLE_LEGEND: &[Key] = &[
    key("map done", Look::Faint),
    key(text!("fetched"), Look::Main),
];

/// Builds a matrix for the latest job, which shows for each reduce task the map outputs that exist
/// and those that it has fetched.
fn shuffle(world: &dyn World) -> Plot {
    let scenario = world.scenario();
    let settings = settings(&scenario.settings, &scenario.membership);
    let maps = settings.blocks as usize;
    let reduces = settings.reduces as usize;
    let history = world.history().iter();
    let job = history
        .clone()
        .rev()
        .find_map(|event| match event.annotation {
            Annotation::Began(task) => Some(task.job),
            _ => None,
        });
    // The states index `SHUFFLE_LEGEND`: 0 means that the map is done, and 1 that its output has
    // been fetched.
    let mut states = vec![vec![None; maps]; reduces];
    for event in history {
        match event.annotation {
            Annotation::Ended(task, true) if Some(task.job) == job && task.kind == MAP_TASK => {
                for state in states
                    .iter_mut()
                    .filter_map(|row| row.get_mut(task.number as usize))
                {
                    *state = state.or(Some(0));
                }
            }
            // A new attempt has fetched nothing yet.
            Annotation::Began(task) if Some(task.job) == job && task.kind == REDUCE_TASK => {
                if let Some(row) = states.get_mut(task.number as usize) {
                    row.iter_mut().for_each(|state| *state = state.map(|_| 0));
                }
            }
            Annotation::Fetched(task, map) if Some(task.job) == job => {
                let row = states.get_mut(task.number as usize);
                if let Some(state) = row.and_then(|row| row.get_mut(map as usize)) {
                    *state = Some(1);
                }
            }
            _ => {}
        }
    }
    let fetched = states
        .iter()
        .flatten()
        .filter(|state| **state == Some(1))
        .count();
    let heads = |count: usize, name: fn(usize) -> String| {
        let head = |number: usize| Head {
            name: name(number),
            ..Head::default()
        };
        (1..=count).map(head).collect::<Vec<_>>()
    };
    Plot {
        caption: t!(
            "{fetched} of {all} map output partitions have been fetched: each reduce task needs one from \
                each map task.",
            fetched,
            all = maps * reduces
        ),
        shape: ChartShape::Matrix(Matrix {
            of: (text!("reduce"), text!("map")),
            states: SHUFFLE_LEGEND,
            rows: heads(reduces, |number| t!("reduce {number}", number))
                .into_iter()
                .zip(states)
                .collect(),
            columns: heads(maps, |number| number.to_string()),
        }),
    }
}

const WORD_COUNTS: Chart = Chart::new("words", ChartSource::Run(words))
    .title("Word counts")
    .question("Is the job's output correct?");

/// Compares the word counts that a client read most recently with the true counts of its input.
fn words(world: &dyn World) -> Plot {
    let scenario = world.scenario();
    let settings = settings(&scenario.settings, &scenario.membership);
    // The most recent result, and its client.
    let clients = scenario.membership.matching(NodeFilter::Requesting);
    let responses = clients.flat_map(|client| {
        let request = &world.event_log().requests[client.index()][..world.request_count(client)];
        request
            .iter()
            .filter_map(|request| Some((request.response?.0, request.op)))
    });
    let latest_response = responses
        .filter(|(at, _)| *at <= world.now())
        .max_by_key(|(at, _)| *at);
    let counts = latest_response.map(|(_, op)| {
        let counted = world.visuals().state(op.client)["word_counts"].take();
        (counted, settings.input(op).to_value())
    });
    let description = match &counts {
        None => t!("No client has read its job's output yet."),
        Some((counted, expected)) if counted == expected => t!("All counts are correct."),
        Some(_) => t!("Some counts are wrong."),
    };
    let (counted, expected) = counts.unwrap_or_default();
    let vocabulary: Vec<&str> = if settings.lines.is_empty() {
        WORDS.into()
    } else {
        settings
            .text_counts()
            .non_zero()
            .map(|(word, _)| word)
            .collect()
    };
    let rows = vocabulary.into_iter().map(|word| {
        let head = Head {
            name: word.into(),
            ..Head::default()
        };
        let bars = [&counted, &expected].map(|counts| counts[word].as_f64().unwrap_or(0.0));
        (head, bars.to_vec())
    });
    Plot {
        caption: description.into(),
        shape: ChartShape::Bars(Bars {
            axis: Axis {
                title: text!("occurrences"),
                unit: Unit::Count,
            },
            keys: vec![
                key(text!("counted"), Look::Main),
                key("in the input", Look::Faint),
            ],
            stacked: false,
            rows: rows.collect(),
        }),
    }
}
