//! Describes the attempts at a job's tasks for the schematic.
//!
//! The annotations in the run's history say which attempts began and succeeded. The DataNodes'
//! records of reads supply the counts, and their present state shows which attempts and outputs
//! still exist.

use super::indexed;
use crate::Hadoop;
use crate::datanode::TASK_STEPS;
use crate::datanode::reads::Read;
use crate::names::REDUCE_TASK;
use crate::names::is_of;
use crate::stage::{Run, datanode, is_up, settings, task_name};
use crate::word_counts::WordCounts;
use quorumscope_engine::drawing::schematic::{TaskAttempt, TaskState};
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::trace::annotation::{self, Annotation};

/// An attempt as the run's annotations record it.
struct Record {
    id: annotation::Task,
    node: NodeId,
    has_succeeded: bool,
}

impl Record {
    const fn is_reduce(&self) -> bool {
        self.id.kind == REDUCE_TASK
    }

    fn reads<'a>(&self, run: &'a Run<'_>) -> impl Iterator<Item = &'a Read> {
        let reads = match run.node(self.node) {
            Hadoop::DataNode(node) => &node.reads[..],
            _ => &[],
        };
        reads
            .iter()
            .map(|read| &**read)
            .filter(|read| read.attempt.to_task() == self.id)
    }

    fn is_same_task(&self, other: &Self) -> bool {
        (self.id.kind, self.id.number) == (other.id.kind, other.id.number)
    }
}

/// Returns the attempts of an operation's latest submission. `input` only names the words that a
/// task will count; once a task has read data, its counts are those that its DataNode held.
pub(super) fn attempts(
    run: &Run<'_>,
    op: Op,
    input: &[WordCounts],
    words: &[&str],
) -> Vec<TaskAttempt> {
    let records = records(run, op);
    let reduces = settings(run).reduces;
    let mut file_counts = WordCounts::default();
    input.iter().for_each(|block| file_counts.add(block));
    let describe = |record: &Record| {
        let mut task = TaskAttempt::default();
        let number = record.id.number;
        (task.node, task.is_reduce, task.number) =
            (record.node, record.is_reduce(), number as usize);
        task.name = task_name(task.is_reduce, number);
        task.state = state(run, record, &records);
        let last_read = record.reads(run).last();
        let held_counts = last_read.map_or(Vec::new(), |read| indexed(&read.sums, words));
        if !task.is_reduce {
            task.source = last_read.map(|read| read.from);
            task.counts = if last_read.is_some() {
                held_counts
            } else {
                indexed(&input[task.number], words)
            };
            return task;
        }
        task.inputs = Vec::from_iter(record.reads(run).filter_map(|read| {
            let is_source = |map: &Record| {
                !map.is_reduce() && (map.node, map.id.number) == (read.from, read.map)
            };
            Some((
                records.iter().position(is_source)?,
                indexed(&read.words, words),
            ))
        }));
        task.counts = held_counts;
        // List the partition's words that have not arrived yet, with a count of 0.
        for (word, _) in indexed(&file_counts.partition(number, reduces), words) {
            if let Err(place) = task.counts.binary_search_by_key(&word, |(word, _)| *word) {
                task.counts.insert(place, (word, 0));
            }
        }
        task
    };
    records.iter().map(describe).collect()
}

/// Collects the attempts of an operation's latest submission from the run's history.
fn records(run: &Run<'_>, op: Op) -> Vec<Record> {
    let history = run.world.history();
    let mut records = Vec::<Record>::new();
    let issued = run.world.event_log().requests[op.client.index()][op.number as usize - 1].at;
    for entry in &history[history.partition_point(|entry| entry.at < issued)..] {
        let find = |id| {
            records
                .iter()
                .rposition(|record| (record.id, record.node) == (id, entry.node))
        };
        match entry.annotation {
            Annotation::Began(id) if is_of(id, op) => {
                // A new submission of the job replaces the attempts of the earlier one.
                if records.first().is_some_and(|first| first.id.job != id.job) {
                    records.clear();
                }
                // Keep only a task's latest attempt at each node, because repeated failures would
                // fill the picture.
                let record = Record {
                    id,
                    node: entry.node,
                    has_succeeded: false,
                };
                match records
                    .iter_mut()
                    .find(|old| old.node == record.node && old.is_same_task(&record))
                {
                    Some(old) => *old = record,
                    None => records.push(record),
                }
            }
            Annotation::Ended(id, true) => {
                if let Some(index) = find(id) {
                    records[index].has_succeeded = true;
                }
            }
            _ => {}
        }
    }
    records
}

/// Returns whether an attempt is running, done or lost. `all` holds every attempt of the job.
fn state(run: &Run<'_>, record: &Record, all: &[Record]) -> TaskState {
    if record.has_succeeded {
        // A map's output is on its local disk alone, so the task is repeated if that is lost.
        let is_repeated = all
            .iter()
            .any(|other| other.is_same_task(record) && other.id.attempt > record.id.attempt);
        let has_output = matches!(run.node(record.node), Hadoop::DataNode(node) if node.outputs.keys().any(|(_, map)| *map == record.id.number));
        let has_fetched = |reduce| {
            all.iter().any(|other| {
                other.is_reduce()
                    && other.id.number == reduce
                    && other.reads(run).any(|read| read.map == record.id.number)
            })
        };
        // A map output that is gone counts as lost only if the task was repeated, or if some reduce
        // has not fetched it.
        let is_kept = record.is_reduce() || has_output && is_up(run, record.node);
        let is_lost = !is_kept && (is_repeated || !(0..settings(run).reduces).all(has_fetched));
        return if is_lost {
            TaskState::Lost
        } else {
            TaskState::Done
        };
    }
    match run.node(record.node) {
        Hadoop::DataNode(node) if is_up(run, record.node) => datanode::tasks(node)
            .find(|(attempt, _)| attempt.to_task() == record.id)
            .map_or(TaskState::Lost, |(_, steps)| {
                TaskState::Running(f32::from(steps) / f32::from(TASK_STEPS))
            }),
        _ => TaskState::Lost,
    }
}
