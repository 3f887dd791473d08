//! A reduce task, which fetches its partition of every map output, sums the counts and writes the
//! result [22].
//!
//! The fetching phase is called the shuffle. With early shuffle, a reduce task starts before all
//! maps have finished, and fetches each output when it learns the location. Overdue fetches are
//! retried, and repeated timeouts are reported to the NameNode.
//!
//! The computation starts only when every partition has arrived. The task then writes its output as
//! an HDFS block, and is done when the write pipeline has acknowledged that block.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::content::Content;
use super::super::message::{Nodes, PENDING};
use super::super::names::{Attempt, Block, File, Job, task_label};
use super::super::word_counts::WordCounts;
use super::super::{Hadoop, Msg, flaw, rules};
use super::pipeline::Pipeline;
use super::pipeline::Upstream;
use super::reads::Read;
use super::{DataNode, DataNodeDeadline, TASK_STEPS};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{NodeId, Out};
use quorumscope_engine::skipped;
use quorumscope_engine::trace::annotation::Annotation;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The number of fetch timeouts after which the failure is reported to the NameNode [22].
const TIMEOUTS_PER_REPORT: u32 = 3;

/// A running reduce attempt.
#[derive(Clone, Debug)]
pub(in super::super) struct ReduceTask {
    pub(in super::super) attempt: Attempt,
    namenode: NodeId,
    /// The location of each map's output; [`PENDING`] until the map has finished.
    pub(in super::super) sources: Vec<NodeId>,
    pub(in super::super) missing: BTreeSet<u64>,
    pub(in super::super) sums: WordCounts,
    /// Maps first requested since the last timeout, whose replies are not overdue yet.
    just_requested: Vec<u32>,
    timeouts: u32,
    pub(in super::super) tenths: u8,
    pub(super) work_id: u32,
    /// Whether the task is waiting for the reply to its addBlock request.
    allocating: bool,
    /// The deadline of the task's pending requests.
    deadline: Option<i64>,
}

impl ReduceTask {
    /// Returns the finished maps whose partitions are missing, except those just requested.
    fn maps_to_fetch(&self) -> Vec<u32> {
        let is_due = |map: &u32| {
            self.sources[*map as usize] != PENDING && !self.just_requested.contains(map)
        };
        let missing = self.missing.iter().map(|map| *map as u32);
        missing.filter(is_due).collect()
    }
}

impl DataNode {
    /// Starts a reduce attempt and its shuffle. `sources` gives the location of each map's output.
    pub(super) fn start_reduce(
        &mut self,
        namenode: NodeId,
        attempt: Attempt,
        sources: &Nodes,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        // An unfinished map has the NameNode as its placeholder source.
        let is_needed = |map: &u64| {
            !self.context.flawed(flaw::REDUCES_EARLY) || sources[*map as usize] != namenode
        };
        // `collect` would add a sort routine to the wasm binary.
        let mut missing = BTreeSet::new();
        missing.extend((0..sources.len() as u64).filter(is_needed));
        skipped!(
            self.context,
            flaw::REDUCES_EARLY,
            missing.len() < sources.len(),
            [
                task = attempt.task + 1,
                count = missing.len(),
                all = sources.len()
            ]
        );
        // An output location may have arrived before this assignment.
        let source = |(map, source): (u32, &NodeId)| match *source {
            PENDING => *self
                .output_locations
                .get(&(attempt.job, map))
                .unwrap_or(source),
            location => location,
        };
        let sources = (0..).zip(sources.iter()).map(source).collect();
        self.reduces.push(ReduceTask {
            attempt,
            namenode,
            sources,
            missing,
            sums: WordCounts::default(),
            just_requested: Vec::new(),
            timeouts: 0,
            tenths: 0,
            work_id: 0,
            allocating: false,
            deadline: None,
        });
        out.note(Annotation::Began(attempt.to_task()));
        let index = self.reduces.len() - 1;
        self.fetch(index, out);
        self.set_reduce_timeout(index, now, Some(self.context.settings.fetch));
        self.maybe_start_reduce(index, now, out);
    }

    /// Reads local partitions and requests remote ones.
    fn fetch(&mut self, index: usize, out: &mut Out<Hadoop>) {
        for map in self.reduces[index].maps_to_fetch() {
            self.fetch_one(index, map, out);
        }
    }

    /// Requests one map's partition from its source, or reads the partition at once if the output
    /// is local.
    fn fetch_one(&mut self, index: usize, map: u32, out: &mut Out<Hadoop>) {
        let reduce = &self.reduces[index];
        let attempt = reduce.attempt;
        let source = reduce.sources[map as usize];
        if source != self.context.id() {
            out.send(source, Msg::Fetch { attempt, map });
        } else if let Some(output) = self.outputs.get(&(attempt.job, map)) {
            let reduces = self.context.settings.reduces;
            let words = output.tally().partition(attempt.task, reduces);
            self.add_partition(index, source, map, &words, out);
        }
    }

    /// Adds a map's partition to the sums of the reduce at `index`.
    fn add_partition(
        &mut self,
        index: usize,
        from: NodeId,
        map: u32,
        words: &WordCounts,
        out: &mut Out<Hadoop>,
    ) {
        let reduce = &mut self.reduces[index];
        let attempt = reduce.attempt;
        reduce.sums.add(words);
        reduce.missing.remove(&map.into());
        out.note(Annotation::Fetched(attempt.to_task(), map));
        self.record(|node| Read {
            attempt,
            map,
            from,
            words: words.clone(),
            sums: node.reduces[index].sums.clone(),
        });
    }

    /// Fetches the output of a map that finished after this reduce started (early shuffle).
    fn on_map_output_ready(&mut self, index: usize, map: u32, at: NodeId, out: &mut Out<Hadoop>) {
        let reduce = &mut self.reduces[index];
        reduce.sources[map as usize] = at;
        if reduce.missing.contains(&map.into()) {
            reduce.just_requested.push(map);
            self.fetch_one(index, map, out);
        }
    }

    /// Learns missing output locations from a repeated assignment.
    pub(super) fn update_sources(
        &mut self,
        index: usize,
        sources: &Nodes,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        for (map, at) in (0..).zip(sources.iter()) {
            if *at != PENDING && self.reduces[index].sources.get(map as usize) == Some(&PENDING) {
                self.on_map_output_ready(index, map, *at, out);
            }
        }
        self.maybe_start_reduce(index, now, out);
    }

    /// Serves a partition of a map's output, if it is here.
    pub(super) fn on_fetch(&self, from: NodeId, attempt: Attempt, map: u32, out: &mut Out<Hadoop>) {
        if let Some(output) = self.outputs.get(&(attempt.job, map)) {
            let words = output
                .tally()
                .partition(attempt.task, self.context.settings.reduces);
            out.send(from, Msg::partition(attempt, map, words));
        }
    }

    /// Adds a fetched partition, ignoring duplicates.
    pub(super) fn on_partition(
        &mut self,
        attempt: Attempt,
        from: NodeId,
        map: u32,
        words: &WordCounts,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        let Some(index) = self.reduce_index(attempt) else {
            return;
        };
        if self.reduces[index].missing.contains(&map.into()) {
            self.add_partition(index, from, map, words, out);
            self.maybe_start_reduce(index, now, out);
        }
    }

    pub(super) fn reduce_index(&self, attempt: Attempt) -> Option<usize> {
        self.reduces
            .iter()
            .position(|reduce| reduce.attempt == attempt)
    }

    /// Sets or clears a reduce's timeout.
    fn set_reduce_timeout(&mut self, index: usize, now: i64, span: Option<Span>) {
        let reduce = &mut self.reduces[index];
        let key = DataNodeDeadline::Reduce(reduce.attempt);
        if let Some(deadline) = reduce.deadline.take() {
            self.deadlines.cancel(deadline, key);
        }
        reduce.deadline = span.map(|span| self.deadlines.set(now, span, key));
    }

    /// Starts the reduce computation once the shuffle is complete.
    fn maybe_start_reduce(&mut self, index: usize, now: i64, out: &mut Out<Hadoop>) {
        let reduce = &self.reduces[index];
        // A work ID of 0 means that the computation has not started.
        if reduce.missing.is_empty() && reduce.work_id == 0 {
            let attempt = reduce.attempt;
            out.record_rule(rules::SHUFFLED, task_label(attempt.task));
            self.set_reduce_timeout(index, now, None);
            self.reduces[index].work_id =
                self.start_task_step(self.context.settings.reduce, 0, out);
        }
    }

    /// Handles a reduce's timeout by repeating its addBlock request or its overdue fetches. On
    /// every third timeout, the overdue fetches are also reported to the NameNode.
    pub(super) fn on_reduce_timeout(&mut self, attempt: Attempt, now: i64, out: &mut Out<Hadoop>) {
        let Some(index) = self.reduce_index(attempt) else {
            return;
        };
        let reduce = &mut self.reduces[index];
        if reduce.allocating {
            return self.allocate(index, now, out);
        }
        if reduce.missing.is_empty() {
            return;
        }
        let overdue = reduce.maps_to_fetch();
        reduce.timeouts = if overdue.is_empty() {
            0
        } else {
            reduce.timeouts + 1
        };
        // A count of zero passes this test too, but then nothing is overdue.
        if reduce.timeouts.is_multiple_of(TIMEOUTS_PER_REPORT) {
            for map in overdue {
                let source = reduce.sources[map as usize];
                out.record_rule(rules::SILENT_SOURCE, task_label(map));
                out.send(
                    reduce.namenode,
                    Msg::FetchFailed {
                        attempt,
                        map,
                        asked: source,
                    },
                );
            }
        }
        self.fetch(index, out);
        self.reduces[index].just_requested.clear();
        self.set_reduce_timeout(index, now, Some(self.context.settings.fetch));
        self.maybe_start_reduce(index, now, out);
    }

    /// Records a new location of a map output, and lets each reduce that lacks the output fetch it
    /// from there.
    pub(super) fn on_output_location(
        &mut self,
        job: Job,
        map: u32,
        to: NodeId,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        if self.context.settings.early_shuffle {
            Rc::make_mut(&mut self.output_locations).insert((job, map), to);
        }
        for index in 0..self.reduces.len() {
            let reduce = &mut self.reduces[index];
            let attempt = reduce.attempt;
            let is_local = to == self.context.id();
            if attempt.job != job || reduce.sources.len() <= map as usize {
                continue;
            }
            // The map has finished for the first time. Otherwise its output has moved.
            if reduce.sources[map as usize] == PENDING {
                self.on_map_output_ready(index, map, to, out);
                self.maybe_start_reduce(index, now, out);
                continue;
            }
            reduce.sources[map as usize] = to;
            if !reduce.missing.contains(&map.into()) {
                continue;
            }
            if is_local {
                self.fetch(index, out);
                self.maybe_start_reduce(index, now, out);
            } else {
                out.send(to, Msg::Fetch { attempt, map });
            }
        }
    }

    /// Completes one step of a reduce. After the last, its output is written to HDFS.
    pub(super) fn advance_reduce(&mut self, index: usize, now: i64, out: &mut Out<Hadoop>) {
        let reduce = &mut self.reduces[index];
        reduce.tenths += 1;
        let tenths = reduce.tenths;
        if tenths < TASK_STEPS {
            self.reduces[index].work_id =
                self.start_task_step(self.context.settings.reduce, tenths, out);
            return;
        }
        // This ID matches no work item, and is not 0, so the computation does not start again.
        reduce.work_id = u32::MAX;
        reduce.allocating = true;
        self.allocate(index, now, out);
    }

    /// Sends addBlock for the output, with a timeout for retries.
    fn allocate(&mut self, index: usize, now: i64, out: &mut Out<Hadoop>) {
        let reduce = &self.reduces[index];
        let attempt = reduce.attempt;
        out.send(
            reduce.namenode,
            Msg::AddBlock {
                file: File::Output(attempt),
                block_index: 0,
                attempt: 1,
                excluded: [].into(),
            },
        );
        self.set_reduce_timeout(index, now, Some(self.context.settings.ack));
    }

    /// Handles the addBlock reply: writes the output, with the first replica on this node.
    pub(super) fn on_allocated(
        &mut self,
        file: File,
        block: Block,
        nodes: &Nodes,
        now: i64,
        out: &mut Out<Hadoop>,
    ) {
        let File::Output(attempt) = file else {
            return;
        };
        let Some(index) = self.reduce_index(attempt) else {
            return;
        };
        let reduce = &mut self.reduces[index];
        if std::mem::take(&mut reduce.allocating) {
            self.set_reduce_timeout(index, now, None);
            let reduce = &self.reduces[index];
            let content = Content::new(reduce.sums.clone());
            let upstream = Upstream::LocalReduce(attempt);
            self.forward_and_store(
                block,
                Pipeline { nodes, index: 0 },
                &content,
                upstream,
                now,
                out,
            );
        }
    }

    /// Completes a reduce whose output is replicated.
    pub(super) fn finish_reduce(&mut self, attempt: Attempt, block: Block, out: &mut Out<Hadoop>) {
        let Some(index) = self.reduce_index(attempt) else {
            return;
        };
        let reduce = self.reduces.remove(index);
        self.tasks += 1;
        Rc::make_mut(&mut self.done).push((attempt, block));
        out.record_rule(rules::REDUCED, task_label(attempt.task));
        out.note(Annotation::Ended(attempt.to_task(), true));
        out.send(reduce.namenode, Msg::ReduceDone { attempt, block });
    }
}
