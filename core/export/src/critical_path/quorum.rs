//! Finds the quorums on a critical path: whom a node had heard from when it proceeded, and whom it
//! did not wait for.
//!
//! The quorums are inferred from the kinds and labels of the messages in the trace. In a system
//! with quorums, a message on the path may be the last vote needed. In other systems, it may be the
//! last needed reply to a question that went to several nodes.

use super::request::Request;
use super::{Segment, SegmentKind, SegmentSubject, delivered, sent};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{About, NodeId};
use quorumscope_engine::trace::{Event, EventKind, Recipients, Transit};

/// The state of one kind of vote or reply at a node, at the moment when the last one that it needed
/// arrived.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quorum {
    /// The other nodes whose message had arrived, in ascending order.
    pub heard: Vec<NodeId>,
    /// The other nodes whose message had not arrived, in ascending order.
    pub not_awaited: Vec<NodeId>,
}

/// A message on the path.
#[derive(Clone, Copy)]
struct Hop<'a> {
    transit: Transit,
    delivery: &'a Event,
    is_vote: bool,
}

/// Sets the quorum of each network segment whose message completed one.
pub(super) fn annotate(request: &Request<'_>, segments: &mut [Segment]) {
    let world = request.run.world;
    let mut hops: Vec<Hop<'_>> = Vec::new();
    for segment in segments {
        if let (SegmentKind::Network, SegmentSubject::Message(transit, id)) =
            (segment.kind, segment.subject)
            && let Some(delivery) = world.event_log().event(id)
        {
            let mut hop = Hop {
                transit,
                delivery,
                is_vote: false,
            };
            segment.quorum = match world.scenario().spec.quorums {
                Some(_) => of_votes(request, hop, hops.last()),
                None => of_replies(request, hop, &hops),
            };
            hop.is_vote = segment.quorum.is_some();
            hops.push(hop);
        }
    }
}

/// Divides the sender's peers into those from which a message that `matches` had arrived, and the
/// rest. Only peers that `may_send` are considered. A reply to a message sent before `since` does
/// not count.
fn divide(
    request: &Request<'_>,
    Hop {
        transit, delivery, ..
    }: Hop<'_>,
    since: Time,
    matches: impl Fn(&Transit) -> bool,
    may_send: impl Fn(NodeId) -> bool,
) -> Quorum {
    let arrived = request.at(transit.to, delivery.id + 1);
    let arrived = arrived.filter(|event| {
        let question = request.run.trigger(event).and_then(delivered);
        question.is_none_or(|question| question.sent >= since)
    });
    let votes =
        (arrived.filter_map(delivered)).filter(|vote| vote.kind == transit.kind && matches(vote));
    let senders = Vec::from_iter(votes.map(|vote| vote.from));
    // The peers are the nodes with the sender's role.
    let membership = &request.run.world.scenario().membership;
    let peers = membership.nodes_of(membership.role_index(transit.from));
    let peers = (peers.map(NodeId)).filter(|node| *node != transit.to && may_send(*node));
    let (heard, not_awaited) = peers.partition(|peer| senders.contains(peer));
    Quorum { heard, not_awaited }
}

/// Returns the quorum that a hop completed in a consensus protocol, where every server may vote, or
/// `None` if the message is not a vote.
fn of_votes(request: &Request<'_>, hop: Hop<'_>, previous: Option<&Hop<'_>>) -> Option<Quorum> {
    let run = request.run;
    let vote = hop.transit;
    let about = request.about(hop.transit.kind);
    let to_client = run.world.scenario().membership.is_client(vote.to);
    let may_be_vote = match about {
        About::Request => run.input(request.response) == Some(hop.delivery),
        About::Number => vote.label.sequence > 0,
        About::View => true,
        About::State => false,
    };
    if !may_be_vote {
        return None;
    }
    let has_voted = |node| {
        let mut sends = request.at(node, hop.delivery.id).filter_map(sent);
        sends.any(|send| send == (vote.kind, vote.label))
    };
    let is_unicast = |hop: &Hop<'_>| {
        let send = run.cause(hop.delivery).map(|cause| &cause.kind);
        matches!(send, Some(EventKind::Sent { to, .. }) if matches!(to, Recipients::One(_)))
    };
    // If the previous message on the path was not a vote, its sender counts as the proposer.
    let proposer = previous
        .filter(|previous| !previous.is_vote)
        .map(|previous| previous.transit.from);
    // An acknowledgement names no value, and covers the log up to its sequence number.
    let is_reply = about == About::Number && is_unicast(&hop) && proposer == Some(vote.to);
    let is_ack = is_reply && vote.label.digest == 0;
    // A read has no slot, and needs acknowledgements of its own round.
    let read_round = previous.filter(|_| is_ack && request.slot.is_none());
    let since = read_round.map_or(Time::ZERO, |read_round| read_round.transit.sent);
    let matches = |Transit { label, .. }: &Transit| match request.slot.filter(|_| is_ack) {
        Some((slot, _)) => label.view == vote.label.view && label.sequence >= slot,
        None if about == About::View => label.view == vote.label.view,
        None if to_client => {
            (label.sequence, label.digest) == (vote.label.sequence, vote.label.digest)
        }
        None => *label == vote.label,
    };
    // A proposal may stand for its sender's vote.
    let may_send = |node| about != About::Number || proposer != Some(node) || has_voted(node);
    let quorum = divide(request, hop, since, matches, may_send);
    // A proposer that collects the votes does not send its own.
    let is_collected = is_reply
        && previous
            .is_some_and(|previous| !is_unicast(previous) && previous.transit.label == vote.label);
    // A lone message counts as a vote only if something else shows that votes are being collected.
    (quorum.heard.len() > 1 || is_ack || is_collected || has_voted(vote.to)).then_some(quorum)
}

/// Returns the quorum that a hop completed as a reply, if its recipient had asked several nodes at
/// once.
fn of_replies(request: &Request<'_>, hop: Hop<'_>, earlier: &[Hop<'_>]) -> Option<Quorum> {
    let reply = hop.transit;
    let mut earlier = earlier.iter().map(|hop| hop.transit);
    let question = earlier.rfind(|transit| (transit.from, transit.to) == (reply.to, reply.from))?;
    if request.is_job {
        return None;
    }
    let question_sends = Vec::from_iter(request.at(reply.to, hop.delivery.id).filter(|event| {
        event.at == question.sent && sent(event) == Some((question.kind, question.label))
    }));
    let was_asked = |node| {
        question_sends.iter().any(|copy| match &copy.kind {
            EventKind::Sent { to, .. } => match to {
                Recipients::One(recipient) => *recipient == node,
                Recipients::These(recipients) => recipients.contains(&node),
                Recipients::Role { .. } => true,
            },
            _ => false,
        })
    };
    let matches = |transit: &Transit| transit.label == reply.label;
    let quorum = divide(request, hop, question.sent, matches, was_asked);
    (quorum.heard.len() + quorum.not_awaited.len() > 1).then_some(quorum)
}
