//! Sums up an election for the caption that is shown when playback pauses at the outcome.

use super::{Run, live};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// Returns a sentence that says who leads, and how many live nodes know it.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let live = live(run);
    let leaders = || live.iter().filter(|node| node.leads());
    let leader_ids: Vec<NodeId> = leaders().map(|leader| leader.context.id()).collect();
    let leader = leaders().next().map(|leader| leader.identifier);
    let informed = live
        .iter()
        .filter(|node| node.leader_identifier() == leader);
    let template = match leader_ids.len() {
        0 => text!("No live node is the leader"),
        1 => text!("{Who} is the leader, and {count} of {all} live nodes {count:knows|know} it"),
        _ => text!("{Who} are leaders at the same time"),
    };
    let fields = Fields::new(run.membership())
        .nodes("who", &leader_ids)
        .number("count", informed.count() as u64)
        .number("all", live.len() as u64);
    Some(say(template, &fields).text)
}
