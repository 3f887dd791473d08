//! Sums up a run of broadcast for the caption that is shown when playback pauses at the outcome.

use super::Run;
use crate::spec::properties::Integrity;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// Returns a sentence that says how many deliveries took place, and which nodes still hold back a
/// message.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let counts = run.world.checker::<Integrity>()?;
    let is_holding = |node: &NodeId| {
        NodeCondition::of(run.world, *node).takes_part() && run.node(*node).held.len() > 0
    };
    let holding: Vec<NodeId> = (0..run.membership().total())
        .map(NodeId)
        .filter(is_holding)
        .collect();
    let possible = counts.broadcasts * run.nodes.len() as u64;
    let fields = Fields::new(run.membership())
        .number("broadcasts", counts.broadcasts)
        .number("count", counts.deliveries)
        .number("all", possible)
        .nodes("who", &holding);
    let template = if counts.deliveries > possible {
        text!(
            "{broadcasts:# broadcast|# broadcasts} led to {count} deliveries, of which at most {all} can be first ones"
        )
    } else {
        text!(
            "{broadcasts:# broadcast|# broadcasts} led to {count} of {all} possible deliveries[. {Who} still {who:holds|hold} back a message]"
        )
    };
    Some(say(template, &fields).text)
}
