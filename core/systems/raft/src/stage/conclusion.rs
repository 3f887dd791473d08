//! The outcome of a run, for the caption at rest.

use super::{Run, leader};
use quorumscope_engine::t;
use quorumscope_engine::world::issued_requests;

/// Who leads, in a run without requests.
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
