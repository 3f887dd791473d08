//! Sums up a run of clock synchronization for the caption that is shown when playback pauses at the
//! outcome.

use super::{Run, offset};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// Returns a sentence that gives the skew between the clocks, and their largest offset from true
/// time.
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
