//! Turns a violated property into short facts, which the stage shows beside the nodes involved.

use crate::labels::StampedEvent;
use crate::message::format_vector;
use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// Returns the facts of a violation: two timestamps that fail to increase, or the causal history
/// that a vector clock gets wrong.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let (node, claim) = violation.cause()?;
    let event = StampedEvent::in_claim(claim)?;
    match violation.property {
        properties::name::CONDITION => not_rising(violation, node, &event),
        _ => wrong_vector(violation, node, &event),
    }
}

/// Returns the events before a violation with their nodes, latest first.
fn earlier<'a>(
    violation: &Violation<'a>,
) -> impl Iterator<Item = (NodeId, StampedEvent)> + use<'a> {
    let claims = violation.claims();
    claims.filter_map(|(event, claim)| Some((event.node, StampedEvent::in_claim(claim)?)))
}

/// Explains a violation of the clock condition, by showing `event` beside its direct predecessor
/// with the highest timestamp.
fn not_rising(violation: &Violation<'_>, node: NodeId, event: &StampedEvent) -> Option<Facts> {
    let is_send = |(from, candidate): &(NodeId, StampedEvent)| {
        event.send == Some((*from, candidate.number as u32))
    };
    let previous = earlier(violation).find(|candidate| candidate.0 == node);
    let predecessors = previous.into_iter().chain(earlier(violation).find(is_send));
    let (other, before) = predecessors.max_by_key(|predecessor| predecessor.1.lamport)?;
    let [earlier_text, later_text] =
        [before.lamport, event.lamport].map(|timestamp| format!("L = {timestamp}"));
    let later = fact(node, t!("later event: {value}", value = later_text)).or(later_text);
    Some(
        fact(other, t!("earlier event: {value}", value = earlier_text))
            .or(earlier_text)
            .and(later),
    )
}

/// Explains a wrong vector clock, by showing the causal history that the clock should equal.
///
/// The history is rebuilt by following messages backwards from `event`. It is omitted if some
/// earlier events are unavailable.
fn wrong_vector(violation: &Violation<'_>, node: NodeId, event: &StampedEvent) -> Option<Facts> {
    let wrong = fact(node, t!("a different vector clock")).or(t!("other clock"));
    if !violation.has_all_events() {
        return Some(wrong.alone());
    }
    let mut history = vec![0; violation.world.nodes()];
    history[node.index()] = event.number as u32;
    // Going from the latest event to the earliest, each receipt in the causal past adds its send
    // event to that past.
    let mut follow = |node: NodeId, event: &StampedEvent| {
        let is_past = event.number <= history[node.index()].into();
        if let Some((from, number)) = event.send
            && is_past
        {
            history[from.index()] = history[from.index()].max(number);
        }
    };
    follow(node, event);
    earlier(violation).for_each(|(node, event)| follow(node, &event));
    let value = format_vector(&history);
    Some(
        fact(node, t!("causal history {value}", value))
            .or(value)
            .but(wrong),
    )
}
