//! The steps in which votes are counted.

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
        subject: VoteSubject::Named(text!("Votes"), |world, it| {
            let candidate = world.scenario().membership.short(NodeId(it.digest as u16));
            (candidate, Hue::nth(it.view.into()))
        }),
        electorate: Some(electorate),
        correction: Some(granted),
        ..Voting::new(&[kinds::VOTE.name], &[kinds::REQUEST_VOTE.name])
    },
    Voting {
        subject: VoteSubject::Named(text!("Copies"), |_, it| {
            (
                t!("entry {index}", index = it.sequence),
                Hue::nth(it.view.into()),
            )
        }),
        electorate: Some(electorate),
        correction: Some(stored),
        is_cumulative: true,
        ..Voting::new(&[kinds::APPENDED.name, kinds::APPEND.name], &[])
    },
];

/// A change of membership has two quorums, and so no single count.
fn electorate(world: &dyn World) -> Option<(Vec<NodeId>, usize)> {
    let mut all = electorates(world);
    all.pop().filter(|_| all.is_empty())
}

/// The leader has the entry that it sends, and a refusal names no entry.
fn stored(_: &dyn World, _: &Event, vote: Option<Vote>) -> Option<Vote> {
    let mut vote = vote.filter(|it| it.label.sequence > 0)?;
    vote.label.digest = 0;
    Some(vote)
}

/// The label of a reply does not say whether it grants the vote, but its sender's claim does.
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
            let events = &world.event_log().events;
            let earlier = events[..event_index(events, event.id)].iter().rev();
            let mut own =
                earlier.filter(|event| event.node == reply.from && event.at <= reply.sent);
            let wanted = (reply.label.view, u64::from(reply.to.0));
            own.find_map(claimed)
                .filter(|it| (it.label.view, it.label.digest) == wanted)
        }
        _ => claimed(event),
    }
}
