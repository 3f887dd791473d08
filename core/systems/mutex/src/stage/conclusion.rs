//! Sums up a mutual exclusion run for the caption that appears when playback pauses at the outcome.

use super::Run;
use crate::spec::metrics::record;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// Returns a sentence that says how often the critical section was entered, and which live nodes
/// are waiting.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let record = record(run.world)?;
    let waits = |node: &NodeId| {
        record
            .occupancy
            .waiting()
            .any(|(request, _)| request.node == *node)
    };
    let waiting: Vec<NodeId> = (0..run.membership().total())
        .map(NodeId)
        .filter(waits)
        .collect();
    let fields = Fields::new(run.membership())
        .number("count", record.entries.len() as u64)
        .nodes("who", &waiting);
    // Say "forever" only if nothing can help. At the time limit a permission may still be on its
    // way, and a paused node may yet send one.
    let mut nodes = (0..run.membership().total()).map(NodeId);
    let has_paused = nodes.any(|node| NodeCondition::of(run.world, node) == NodeCondition::Paused);
    let is_final = run.world.ended() && run.now() < run.world.scenario().until && !has_paused;
    let template = if waiting.is_empty() {
        text!("The critical section was entered {count:once|# times}, and no node waits")
    } else if is_final {
        text!(
            "The critical section was entered {count:once|# times}. {Who} {who:waits|wait} forever"
        )
    } else {
        text!("The critical section was entered {count:once|# times}. {Who} still {who:waits|wait}")
    };
    Some(say(template, &fields).text)
}
