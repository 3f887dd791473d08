//! Sums up a run of logical clocks for the caption that appears when playback pauses at the
//! outcome.

use super::Run;
use quorumscope_engine::t;

/// Returns a sentence that says how many pairs of events are ordered, and how many are concurrent.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let count: u64 = run.nodes.iter().map(|node| node.events.len() as u64).sum();
    let ordered: u64 = run.nodes.iter().map(|node| node.ordered_pairs).sum();
    let concurrent = (count * count.saturating_sub(1) / 2).saturating_sub(ordered);
    Some(t!(
        "Among {count:# event|# events}, {ordered:# pair is|# pairs are} causally ordered and {concurrent} concurrent",
        count,
        ordered,
        concurrent
    ))
}
