//! Declares the two votes of a round, reports and proposals, so that viewers can show how they are
//! counted.

use crate::kinds;
use crate::spec::settings;
use quorumscope_engine::declarations::overview::{VoteSubject, Voting};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::world::World;

/// A majority of reports leads to a proposal, and f + 1 proposals to a decision.
pub(crate) const ALL: &[Voting] = &[
    Voting {
        subject: VoteSubject::Kind(text!("Reports"), &["0", "1"]),
        electorate: Some(|world| Some((voters(world), voters(world).len() / 2 + 1))),
        limit: Some(awaited),
        ..Voting::new(&[kinds::REPORT_0.name, kinds::REPORT_1.name], &[])
    },
    Voting {
        subject: VoteSubject::Kind(text!("Proposals"), &["0", "1", "?"]),
        electorate: Some(|world| Some((voters(world), tolerated(world) + 1))),
        limit: Some(awaited),
        ..Voting::new(
            &[
                kinds::PROPOSE_0.name,
                kinds::PROPOSE_1.name,
                kinds::PROPOSE_NONE.name,
            ],
            &[],
        )
    },
];

pub(super) fn voters(world: &dyn World) -> Vec<NodeId> {
    (0..world.scenario().membership.total())
        .map(NodeId)
        .collect()
}

/// Returns f, the number of crashes that the vote tolerates.
pub(super) fn tolerated(world: &dyn World) -> usize {
    settings(&world.scenario().settings, &world.scenario().membership).f as usize
}

/// Returns how many messages from other processes a process waits for in each phase.
pub(super) fn awaited(world: &dyn World) -> usize {
    voters(world).len() - tolerated(world) - 1
}
