//! Speculative execution, which runs a second attempt of a slow task on another DataNode [26].
//!
//! The NameNode considers speculation when a DataNode with a free slot sends a heartbeat and no
//! task is pending. The policy chooses the task: the oldest running attempt, an attempt far behind
//! the mean progress, or, with LATE, the attempt that is expected to finish last.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::names::task_label;
use super::super::spec::Backups;
use super::super::{Hadoop, rules};
use super::NameNode;
use super::jobs::{JobState, Phase, RunningAttempt};
use litemap::LiteMap;
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::model::protocol::{NodeId, Out};

impl NameNode {
    /// Launches a speculative attempt on a DataNode with a free slot, if no task waits.
    pub(super) fn speculate(&mut self, datanode: NodeId, out: &mut Out<Hadoop>) {
        let policy = self.context.settings.backups;
        if policy == Backups::None {
            return;
        }
        for job in 0..self.jobs.len() {
            let job_state = &self.jobs[job];
            let reduce = job_state.phases[0].finished();
            let phase = &job_state.phases[usize::from(reduce)];
            if !phase.pending.is_empty() || !self.datanodes.is_free(datanode, reduce) {
                continue;
            }
            let chosen = match policy {
                Backups::Gap => gap_candidate(phase, datanode),
                Backups::Late => self.late_candidate(job_state, phase, datanode),
                _ => single_attempts(phase, datanode).min_by_key(|(_, run)| run.order),
            };
            if let Some((task, _)) = chosen {
                self.stats.speculative_attempts += 1;
                out.record_rule(rules::BACK_UP, task_label(task));
                return self.assign(job, reduce, task, datanode, out);
            }
        }
    }

    /// Chooses, by the LATE policy, the slow task with the longest estimated time left. A slow
    /// DataNode gets no such task, and speculative attempts use at most a tenth of all slots [LATE
    /// 4].
    fn late_candidate<'a>(
        &self,
        job_state: &JobState,
        phase: &'a Phase,
        datanode: NodeId,
    ) -> Option<(u32, &'a RunningAttempt)> {
        let speculative = phase
            .tasks
            .iter()
            .filter(|task| task.runs.len() > 1)
            .count();
        let slots = self.datanodes.live_count() * self.context.settings.slots as usize;
        if speculative >= (slots / 10).max(1) || self.is_slow_node(job_state, datanode) {
            return None;
        }
        let runs = phase.tasks.iter().flat_map(|task| &task.runs);
        let rates = ascending(runs.map(|run| progress_rate(run).into()));
        // A task counts as slow if its progress rate is in the lowest quartile.
        let threshold = rates.get(rates.len() / 4).copied()?;
        // The remaining tenths divided by the rate, scaled up to keep precision in integers.
        let time_left = |run: &RunningAttempt| {
            (10 - u64::from(run.tenths.min(10))) * 1_000_000 / u64::from(progress_rate(run).max(1))
        };
        single_attempts(phase, datanode)
            .filter(|(_, run)| u64::from(progress_rate(run)) <= threshold && run.heartbeats > 0)
            .max_by_key(|(task, run)| (time_left(run), std::cmp::Reverse(*task)))
    }

    /// Returns whether a DataNode is in the slowest quartile of those that run the job's tasks.
    fn is_slow_node(&self, job_state: &JobState, datanode: NodeId) -> bool {
        let mut speeds: LiteMap<NodeId, u32> = LiteMap::new();
        let tasks = job_state.phases.iter().flat_map(|phase| phase.tasks.iter());
        for run in tasks.flat_map(|task| &task.runs) {
            let fastest = speeds.get(&run.datanode).copied().unwrap_or(0);
            speeds.insert(run.datanode, fastest.max(progress_rate(run)));
        }
        let sorted = ascending(speeds.values().map(|speed| (*speed).into()));
        let quartile = sorted.get(sorted.len() / 4).copied().unwrap_or(0);
        let node_speed = speeds.get(&datanode).copied();
        node_speed.is_some_and(|speed| u64::from(speed) < quartile)
    }
}

/// Returns the tasks that have a single attempt, provided that it does not run on `datanode`.
fn single_attempts(
    phase: &Phase,
    datanode: NodeId,
) -> impl Iterator<Item = (u32, &RunningAttempt)> {
    let tasks = (0..).zip(phase.tasks.iter());
    tasks.filter_map(move |(task, state)| match &state.runs[..] {
        [run] if run.datanode != datanode => Some((task, run)),
        _ => None,
    })
}

/// Returns an attempt's progress rate in tenths per heartbeat, multiplied by 1000.
const fn progress_rate(run: &RunningAttempt) -> u32 {
    let heartbeats = if run.heartbeats == 0 {
        1
    } else {
        run.heartbeats
    };
    run.tenths as u32 * 1000 / heartbeats
}

/// Returns the oldest attempt that is more than 20 percentage points behind its phase's mean
/// progress.
fn gap_candidate(phase: &Phase, datanode: NodeId) -> Option<(u32, &RunningAttempt)> {
    let running = phase
        .tasks
        .iter()
        .filter_map(|task| task.runs.iter().map(|run| run.tenths).max());
    let total_tenths: usize = phase.done * 10 + running.map(usize::from).sum::<usize>();
    let tasks = phase.tasks.len();
    // Two tenths are 20 percentage points. Multiplying by the number of tasks avoids a division.
    single_attempts(phase, datanode)
        .filter(|(_, run)| (usize::from(run.tenths) + 2) * tasks < total_tenths)
        .min_by_key(|(_, run)| run.order)
}
