//! The caption that sums up a run of Hadoop once playback has paused at its outcome.

use super::Run;
use crate::Hadoop;
use crate::client::Step;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::t;

/// Returns a sentence that says how many jobs have returned their output.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let jobs = Requests::of(run.world);
    let is_reading = |node: &Hadoop| match node {
        Hadoop::Client(client) => (client.workflows.iter())
            .any(|job| matches!(job.step, Step::Locating | Step::Reading { .. })),
        _ => false,
    };
    if jobs.asked == 1 && run.nodes.iter().any(is_reading) {
        return Some(t!("The job finished, but the client has not read its output").into());
    }
    if jobs.asked == 1 && jobs.answered == 1 {
        return Some(t!("The job was completed").into());
    } else if jobs.asked == 1 {
        return Some(t!("The job was not completed").into());
    }
    Some(t!(
        "{count} of {all} jobs {count:was|were} completed",
        count = jobs.answered,
        all = jobs.asked
    ))
}
