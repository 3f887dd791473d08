//! Describes which replies a client has counted, after a fault has struck one of the replies that
//! the client compares.

use super::struck::Struck;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::AccountStep;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;

const ACCEPTS: &str = text!(
    "{Who} accepts the result of {request}: it has {count:# reply|# matching replies}, from {others}."
);
const HAD_ACCEPTED: &str = text!(
    "{Who} has already accepted the result of {request}: it had {count:# reply|# matching replies}, from {others}."
);
const ASKED_AGAIN: &str = text!(
    "{Who} had too few matching replies to {request}, and asked again. Now it has {count}, from {others}."
);

/// Returns the step in which the recipient of a struck reply accepts a result. `began` is the time
/// of the fault.
///
/// Returns `None` if the message is not such a reply, or if the replies in the trace differ from
/// those that the client claims to have counted.
pub(super) fn point(world: &dyn World, struck: &Struck, began: Time) -> Option<AccountStep> {
    let reply = struck.transit;
    let scenario = world.scenario();
    if scenario.quorums().is_none() || !scenario.membership.is_client(reply.to) {
        return None;
    }
    let operations = Operations::of(world);
    let number = operations.carried(&reply)?.number;
    let mut arrived: Vec<(NodeId, u64)> = Vec::new();
    let mut first_asked_at = None;
    let mut has_asked_again = false;
    let events = world.event_log().events.iter();
    for event in events.filter(|event| event.node == reply.to) {
        match event.kind {
            EventKind::Delivered(other)
                if other.kind == reply.kind && other.label.sequence == reply.label.sequence =>
            {
                arrived.push((other.from, other.label.digest));
            }
            EventKind::Sent { label, .. } if label.sequence == reply.label.sequence => {
                // A lie may be planned before the request is sent for the first time.
                let first_request_at = *first_asked_at.get_or_insert(event.at);
                has_asked_again |= event.at > began.max(first_request_at);
            }
            EventKind::Claimed(Claim::Answered { op, result, by, .. }) if op.number == number => {
                // The client has accepted a result. Find the servers whose replies match that
                // result.
                let mut senders = Vec::from_iter((0..scenario.servers()).map(NodeId));
                senders.retain(|sender| arrived.contains(&(*sender, result)));
                let fields = Fields::new(&scenario.membership)
                    .node("who", reply.to)
                    .text("request", operations.name(op))
                    .number("count", by)
                    .nodes("others", &senders);
                let at = event.at.max(struck.settled(began));
                let template = if has_asked_again {
                    ASKED_AGAIN
                } else if at > event.at {
                    HAD_ACCEPTED
                } else {
                    ACCEPTS
                };
                let step = AccountStep::naming(at, say(template, &fields));
                return (senders.len() == by as usize).then_some(step);
            }
            _ => {}
        }
    }
    None
}
