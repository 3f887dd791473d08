//! Declares the two votes of a ballot, promises and acceptances, so that viewers can show their
//! progress towards a quorum.

use crate::quorums::Quorums;
use crate::spec::ACCEPTORS;
use crate::{Proposal, kinds};
use quorumscope_engine::declarations::overview::{VoteSubject, Voting};
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::world::World;

pub(crate) const ALL: &[Voting] = &[
    Voting {
        subject: VoteSubject::Named(text!("Promises"), |world, label| {
            (
                Proposal::of(label)
                    .ballot
                    .name(&world.scenario().membership),
                Hue::SLATE,
            )
        }),
        electorate: Some(|world| Some(acceptors(world, |quorums| quorums.prepare))),
        ..Voting::new(&[kinds::PROMISE.name], &[kinds::PREPARE.name])
    },
    Voting {
        subject: VoteSubject::Named(text!("Acceptances"), |_, label| {
            let value = Proposal::of(label).value;
            (value.shown().into(), value.hue())
        }),
        electorate: Some(|world| Some(acceptors(world, |quorums| quorums.accept))),
        ..Voting::new(&[kinds::ACCEPTED.name], &[kinds::ACCEPT.name])
    },
];

/// Returns the acceptors, and the quorum size that `size` selects.
fn acceptors(world: &dyn World, size: fn(Quorums) -> u32) -> (Vec<NodeId>, usize) {
    let scenario = world.scenario();
    let quorum = size(Quorums::of(&scenario.settings, &scenario.membership));
    (
        scenario
            .membership
            .nodes_of(ACCEPTORS)
            .map(NodeId)
            .collect(),
        quorum as usize,
    )
}
