//! The outcome of a run, for the caption at rest.

use super::Run;
use quorumscope_engine::t;
use quorumscope_engine::world::issued_requests;

/// How many jobs have returned their output.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let jobs = || issued_requests(run.world);
    let finished = jobs().filter(|it| it.answered.is_some_and(|(at, _)| at <= run.now()));
    Some(t!(
        "{count} of {all:# job|# jobs} completed",
        count = finished.count(),
        all = jobs().count()
    ))
}
