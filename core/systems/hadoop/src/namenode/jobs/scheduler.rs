//! The task scheduler, which fills free slots with pending tasks.
//!
//! For each free map slot, the scheduler prefers a task whose input block is on that DataNode, then
//! a task whose block is in the same rack. A reduce task reads from every map, so it takes any free
//! reduce slot.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::{JobState, NameNode, Phase};
use crate::names::Block;
use crate::{Hadoop, flaw};
use quorumscope_engine::model::protocol::{NodeId, Out};

/// A task avoids a DataNode on which it has failed this much more often than on another [21].
const MAX_EXTRA_FAILURES: u32 = 2;

impl NameNode {
    /// Assigns pending tasks to DataNodes with free slots, in node order [20].
    pub(in crate::namenode) fn schedule(&mut self, out: &mut Out<Hadoop>) {
        for reduce in [false, true] {
            let mut from = NodeId(0);
            while let Some(datanode) = self.datanodes.next_free(from, reduce) {
                let next = self.next_task(datanode, reduce);
                // Remember when no map task was local to this DataNode, which shortens its next
                // search.
                if let Some(info) = self.datanodes.info_mut(datanode)
                    && !reduce
                {
                    let is_local = next.is_some_and(|(distance, ..)| distance == 0);
                    info.no_local_task_at = (!is_local).then_some(self.locality_version);
                }
                match next {
                    Some((_, job, task)) => self.assign(job, reduce, task, datanode, out),
                    // No task waits, so the other DataNodes need not be tried.
                    None if !self.any_pending(reduce) => break,
                    None => from = NodeId(datanode.0 + 1),
                }
            }
        }
    }

    /// Returns whether the tasks of a phase may begin. Maps always may; reduces may when all maps
    /// are done, or sooner with early shuffle [22].
    fn may_begin(&self, job_state: &JobState, reduce: bool) -> bool {
        let maps = &job_state.phases[0];
        let may_start_early =
            self.context.flawed(flaw::REDUCES_EARLY) && maps.done + 1 >= maps.tasks.len();
        let may_start_early = may_start_early || self.shuffles_early(maps);
        !reduce || maps.finished() || may_start_early || self.context.flawed(flaw::ONE_KIND_OF_SLOT)
    }

    fn any_pending(&self, reduce: bool) -> bool {
        self.jobs.iter().any(|job_state| {
            self.may_begin(job_state, reduce)
                && !job_state.phases[usize::from(reduce)].pending.is_empty()
        })
    }

    /// Returns the distance, job index and task index of the best pending task for a DataNode. A
    /// node-local task is best, then a rack-local task, then any other [20].
    fn next_task(&self, datanode: NodeId, reduce: bool) -> Option<(u8, usize, u32)> {
        let info = self.datanodes.info(datanode);
        // No task is local unless a task or replica has appeared since the last search.
        let none_local =
            info.is_some_and(|info| info.no_local_task_at == Some(self.locality_version));
        let lower_bound = u8::from(none_local && !reduce);
        let mut best: Option<(u8, usize, u32)> = None;
        for (job, job_state) in self.jobs.iter().enumerate() {
            if !self.may_begin(job_state, reduce) {
                continue;
            }
            let phase = &job_state.phases[usize::from(reduce)];
            for task in phase.pending.iter() {
                let block = job_state.input.get(task as usize).copied().unwrap_or(0);
                let distance = match (reduce, best) {
                    (true, _) => Some(0),
                    // Only a node-local task beats a rack-local one.
                    (_, Some((1, ..))) => self.replicas.has(block, datanode).then_some(0),
                    _ => self.distance(datanode, block),
                };
                let is_nearer = |distance: &u8| {
                    best.is_none_or(|(best_distance, ..)| *distance < best_distance)
                };
                let Some(distance) = distance
                    .filter(is_nearer)
                    .filter(|_| !self.avoids(phase, task, datanode))
                else {
                    continue;
                };
                best = Some((distance, job, task));
                if distance <= lower_bound {
                    return best;
                }
            }
        }
        best
    }

    /// Returns whether the task should avoid this DataNode, because of earlier failures there,
    /// while a better DataNode is live.
    fn avoids(&self, phase: &Phase, task: u32, datanode: NodeId) -> bool {
        let Some(task) = phase.tasks.get(task as usize) else {
            return false;
        };
        if task.avoid_node == Some(datanode) {
            return self.datanodes.live_count() > 1;
        }
        let failures = |node| task.read_failures.get(&node).copied().unwrap_or(0);
        let Some(max_failures_elsewhere) = failures(datanode).checked_sub(MAX_EXTRA_FAILURES)
        else {
            return false;
        };
        self.datanodes.all().any(|other| {
            self.datanodes.is_live(other)
                && task.avoid_node != Some(other)
                && failures(other) <= max_failures_elsewhere
        })
    }

    /// Returns the distance from a DataNode to the nearest replica of a block: 0 is node-local, 1
    /// is rack-local and 2 is remote. Returns `None` if no replica is known.
    fn distance(&self, datanode: NodeId, block: Block) -> Option<u8> {
        let rack = self.datanodes.rack(datanode);
        let distance = |holder: NodeId| {
            if holder == datanode {
                0
            } else {
                1 + u8::from(self.datanodes.rack(holder) != rack)
            }
        };
        self.replicas.holders(block).map(distance).min()
    }
}
