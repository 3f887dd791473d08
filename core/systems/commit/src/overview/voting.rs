//! Declares the one vote of atomic commit for the views that count votes: the participants answer a
//! `prepare` with yes or no, and every vote is needed.

use crate::kinds;
use quorumscope_engine::declarations::overview::{VoteSubject, Voting};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;

pub(crate) const ALL: &[Voting] = &[Voting {
    subject: VoteSubject::Kind(text!("Votes"), &[text!("yes"), text!("no")]),
    electorate: Some(|world| {
        let participants = world.scenario().membership.nodes_of(1);
        let all = participants.len();
        Some((participants.map(NodeId).collect(), all))
    }),
    ..Voting::new(
        &[kinds::VOTE_YES.name, kinds::VOTE_NO.name],
        &[kinds::PREPARE.name],
    )
}];
