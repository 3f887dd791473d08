//! Early shuffle, in which reduce tasks start and fetch map outputs before the last map has
//! finished [22].
//!
//! Such a reduce learns the remaining output locations from separate messages. If one of those is
//! lost, the reduce stalls, so the NameNode repeats the assignment when heartbeats show no
//! progress.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::Hadoop;
use super::super::names::Attempt;
use super::NameNode;
use super::jobs::Phase;
use quorumscope_engine::model::protocol::{NodeId, Out};

/// The share of maps that must be done before reduces start. This is the default of
/// `mapreduce.job.reduce.slowstart.completedmaps`.
const SLOWSTART_PERCENT: usize = 5;

/// The number of heartbeats without progress after which an early reduce may have missed an output
/// location.
const IDLE_HEARTBEATS: u32 = 3;

impl NameNode {
    /// Returns whether reduces may begin although maps are still running.
    pub(super) fn shuffles_early(&self, maps: &Phase) -> bool {
        self.context.settings.early_shuffle
            && maps.done * 100 >= maps.tasks.len() * SLOWSTART_PERCENT
    }

    /// Resends all map output locations to an early reduce that keeps reporting no progress [4].
    pub(super) fn resend_sources(
        &mut self,
        datanode: NodeId,
        attempt: Attempt,
        out: &mut Out<Hadoop>,
    ) {
        let job = self.job_mut(attempt.job);
        let Some(job) = job.filter(|job| job.phases[0].finished()) else {
            return;
        };
        let mut runs = job
            .task(&attempt)
            .into_iter()
            .flat_map(|task| &mut task.runs);
        let run = runs.find(|run| run.number == attempt.number);
        let Some(idle) = run.and_then(|run| run.idle.as_mut()) else {
            return;
        };
        *idle += 1;
        if idle.is_multiple_of(IDLE_HEARTBEATS) {
            self.send_assignment(datanode, attempt, out);
        }
    }
}
