//! Groups votes by their value, and gives each value its name and its place in the order, for use
//! in captions.

use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::declarations::overview::{Vote, VoteCount, VoteSubject, Voting};
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::t;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// The nodes that have stated one value.
pub struct Ballots {
    rank: u64,
    /// The name of the value.
    pub name: String,
    /// The nodes that have stated the value.
    pub voters: Vec<NodeId>,
}

/// Names the values of a count, and sorts them by their ranks.
pub fn named(world: &dyn World, count: VoteCount) -> Vec<Ballots> {
    let values = world.scenario().spec.values;
    let mut groups = Vec::from_iter(count.0.into_iter().filter_map(|(value, voters)| {
        let (rank, name) = (values?.name)(world, value);
        Some(Ballots {
            rank,
            name: name.full,
            voters,
        })
    }));
    insertion_sort_by_key(&mut groups, |ballots| ballots.rank);
    groups
}

/// Returns the name of what a vote with this label is for.
pub(crate) fn name(world: &dyn World, voting: &Voting, label: Label) -> Option<String> {
    Some(match voting.subject {
        VoteSubject::Value => {
            (world.scenario().spec.values?.name)(world, label.digest)
                .1
                .full
        }
        VoteSubject::View => t!("view {view}", view = label.view),
        VoteSubject::Kind(_, names) => format!("“{}”", t(names.get(label.digest as usize)?)),
        VoteSubject::Named(_, name) => name(world, label).0,
    })
}

/// Returns the value under which a caption counts a vote, or `None` if the vote is for no value.
/// All invented digests count as one value.
fn value_of(world: &dyn World, voting: &Voting, vote: Vote) -> Option<u64> {
    let spec = world.scenario().spec;
    // The position of the mask's only bit is the index of the first kind of vote.
    let kind = spec.mask_of(&voting.votes[..1]).trailing_zeros() as u8;
    (spec.values?.stated)(world.event_log(), kind, vote.label)
}

/// Returns the votes that `events` cast in one slot, grouped by value.
pub fn cast<'a>(
    world: &dyn World,
    voting: &Voting,
    slot: (u32, u64),
    events: impl Iterator<Item = &'a Event>,
) -> Vec<Ballots> {
    let mut count = VoteCount::default();
    for vote in events.filter_map(|event| voting.cast(world, event)) {
        if voting.slot(vote.label) == slot
            && let Some(value) = value_of(world, voting, vote)
        {
            count.add(vote.voter, value);
        }
    }
    named(world, count)
}

/// Returns the values that `events` send in proposals or votes, each with its senders.
pub fn stated<'a>(world: &dyn World, events: impl Iterator<Item = &'a Event>) -> Vec<Ballots> {
    let mut count = VoteCount::default();
    for event in events {
        if let Some(values) = world.scenario().spec.values
            && let EventKind::Sent { kind, label, .. } = event.kind
            && let Some(value) = (values.stated)(world.event_log(), kind, label)
        {
            count.add(event.node, value);
        }
    }
    named(world, count)
}
