//! The steps in which votes are counted.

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
        subject: VoteSubject::Named(text!("Promises"), |world, it| {
            (
                Proposal::of(it).ballot.name(&world.scenario().membership),
                Hue::SLATE,
            )
        }),
        electorate: Some(|world| Some(acceptors(world, |it| it.prepare))),
        ..Voting::new(&[kinds::PROMISE.name], &[kinds::PREPARE.name])
    },
    Voting {
        subject: VoteSubject::Named(text!("Acceptances"), |_, it| {
            let value = Proposal::of(it).value;
            (value.shown().into(), value.hue())
        }),
        electorate: Some(|world| Some(acceptors(world, |it| it.accept))),
        ..Voting::new(&[kinds::ACCEPTED.name], &[kinds::ACCEPT.name])
    },
];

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
