//! Words the closing caption of a run that has no requests, and so consists only of elections.

use super::{Run, leader};
use quorumscope_engine::t;
use quorumscope_engine::world::issued_requests;

/// Returns a sentence that says which server leads, or `None` if the run has requests.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    if issued_requests(run.world).next().is_some() {
        return None;
    }
    Some(match leader(run) {
        Some(leader) => t!(
            "{Node} is the leader in term {round}",
            node = run.membership().name(leader.context.id()),
            round = leader.term
        ),
        None => t!("No live node is the leader").into(),
    })
}
