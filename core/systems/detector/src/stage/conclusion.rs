//! Sums up a run of failure detection for the caption that is shown when playback pauses at the
//! outcome.

use super::Run;
use crate::spec::metrics::false_positives;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// Returns sentences that say whom the live nodes suspect, and how many false positives there were.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let nodes = || (0..run.membership().total()).map(NodeId);
    let live: Vec<NodeId> = nodes()
        .filter(|node| NodeCondition::of(run.world, *node).takes_part())
        .collect();
    let is_suspected = |peer: &NodeId| {
        live.iter()
            .any(|observer| run.node(*observer).suspects[peer.index()])
    };
    let suspected: Vec<NodeId> = nodes().filter(is_suspected).collect();
    let mistakes = false_positives(run.world) as u64;
    let template = if suspected.is_empty() && mistakes == 0 {
        text!("No node is suspected at the end. There were no false positives")
    } else if mistakes == 0 {
        text!("{Who} {who:is|are} suspected at the end. There were no false positives")
    } else if suspected.is_empty() {
        text!(
            "No node is suspected at the end. There {count:was # false positive|were # false positives}"
        )
    } else {
        text!(
            "{Who} {who:is|are} suspected at the end. There {count:was # false positive|were # false positives}"
        )
    };
    let fields = Fields::new(run.membership())
        .nodes("who", &suspected)
        .number("count", mistakes);
    Some(say(template, &fields).text)
}
