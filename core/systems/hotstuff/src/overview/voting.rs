//! The steps in which votes are counted.

use crate::node::Node;
use crate::{kinds, rules};
use quorumscope_engine::declarations::overview::{Vote, VoteSubject, Voting};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

pub(crate) const FIRST: Voting = Voting {
    correction: Some(with_own_vote),
    ..Voting::new(
        &[kinds::VOTE.name, kinds::PREPARE_VOTE.name],
        &[kinds::PROPOSAL.name, kinds::PREPARE.name],
    )
};

/// A leader votes in the step in which it sends a certificate.
pub(crate) const ALL: &[Voting] = &[
    FIRST,
    Voting::new(&[kinds::PRE_COMMIT_VOTE.name, kinds::PRE_COMMIT.name], &[]),
    Voting::new(&[kinds::COMMIT_VOTE.name, kinds::COMMIT.name], &[]),
    Voting {
        subject: VoteSubject::View,
        ..Voting::new(&[kinds::TIMEOUT.name], &[])
    },
];

/// A collector's own vote is no message.
fn with_own_vote(world: &dyn World, event: &Event, vote: Option<Vote>) -> Option<Vote> {
    match event.kind {
        EventKind::RuleApplied(rule, label) if rule.name == rules::SAFE_NODE.name => {
            let replica = world
                .node_states::<Node>()?
                .get(event.node.index())?
                .replica()?;
            let voter = replica.leader_of(label.view + u32::from(replica.is_chained()));
            (voter == event.node).then_some(Vote { voter, label })
        }
        _ => vote,
    }
}
