//! The outcome of a run, for the caption at rest.

use super::{Run, offset};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// The skew, and the largest offset.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let offsets = || (0..run.membership().total()).map(|node| offset(run, NodeId(node)));
    let min = offsets().min()?;
    let max = offsets().max()?;
    Some(t!(
        "The clocks are {skew} apart, and at most {error} from true time",
        skew = duration(Span(max.abs_diff(min))),
        error = duration(Span(min.unsigned_abs().max(max.unsigned_abs())))
    ))
}
