//! Tells the page what counts as a vote in Raft, so that it can count and display votes.
//!
//! Raft collects two kinds of majority: votes for a candidate, and copies of a log entry. The
//! shared counting code reads votes from the labels of messages. Raft's labels do not say enough,
//! so each kind has a `correction` that completes or discards a vote.

use crate::kinds;
use crate::outcome::electorates;
use quorumscope_engine::declarations::overview::{Vote, VoteSubject, Voting};
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::trace::{Event, EventKind, event_index};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(crate) const ALL: &[Voting] = &[
    Voting {
        subject: VoteSubject::Named(text!("Votes"), |world, label| {
            let candidate = world
                .scenario()
                .membership
                .short(NodeId(label.digest as u16));
            (candidate, Hue::nth(label.view.into()))
        }),
        electorate: Some(electorate),
        correction: Some(granted),
        ..Voting::new(&[kinds::VOTE.name], &[kinds::REQUEST_VOTE.name])
    },
    Voting {
        subject: VoteSubject::Named(text!("Copies"), |_, label| {
            (
                t!("entry {index}", index = label.sequence),
                Hue::nth(label.view.into()),
            )
        }),
        electorate: Some(electorate),
        correction: Some(stored),
        is_cumulative: true,
        ..Voting::new(&[kinds::APPENDED.name, kinds::APPEND.name], &[])
    },
];

/// Returns the voters and their quorum size. Returns `None` during a membership change, which has
/// two quorums and so no single count.
fn electorate(world: &dyn World) -> Option<(Vec<NodeId>, usize)> {
    let mut groups = electorates(world);
    // Take the group only if it is the only one.
    groups.pop().filter(|_| groups.is_empty())
}

/// Corrects a vote that stands for a stored entry. An AppendEntries counts as the leader's own
/// copy. A refusal names no entry, and is discarded.
fn stored(_: &dyn World, _: &Event, vote: Option<Vote>) -> Option<Vote> {
    let mut vote = vote.filter(|vote| vote.label.sequence > 0)?;
    // An acknowledgement carries no digest, so clear the leader's too, to make the two count
    // together.
    vote.label.digest = 0;
    Some(vote)
}

/// Returns the vote that an event casts or delivers, if the vote is granted. A reply's label does
/// not say that, so this looks for the `Voted` claim of the reply's sender.
fn granted(world: &dyn World, event: &Event, _: Option<Vote>) -> Option<Vote> {
    let claimed = |event: &Event| match event.kind {
        EventKind::Claimed(Claim::Voted { round, candidate }) => Some(Vote {
            voter: event.node,
            label: Label {
                view: round,
                sequence: 0,
                digest: candidate.0.into(),
            },
        }),
        _ => None,
    };
    match event.kind {
        EventKind::Delivered(reply) if usize::from(reply.kind) == kinds::index::VOTE => {
            // Search backwards for the last vote that the sender cast before it replied.
            let events = &world.event_log().events;
            let earlier = events[..event_index(events, event.id)].iter().rev();
            let mut voter_events =
                earlier.filter(|event| event.node == reply.from && event.at <= reply.sent);
            let wanted = (reply.label.view, u64::from(reply.to.0));
            voter_events
                .find_map(claimed)
                .filter(|vote| (vote.label.view, vote.label.digest) == wanted)
        }
        _ => claimed(event),
    }
}
