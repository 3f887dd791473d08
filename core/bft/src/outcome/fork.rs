//! The two quorums behind conflicting decisions of two correct servers.

use super::Side;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::figure::{VoteCounts, VoteRow};
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// A row of votes for each of two servers, with what it did on them, given their count and the
/// value's name. `past` is the run at the moment of the violation.
pub fn table(
    past: &dyn World,
    heading: String,
    both: &[(NodeId, Side); 2],
    result: &dyn Fn(usize, &str) -> String,
) -> VoteCounts {
    let row = |value: usize| {
        let (holder, side) = &both[value];
        let node = past.scenario().membership.short(*holder);
        let result = result(side.voters.len(), &side.name);
        VoteRow::unanimous(t!("counted by {node}", node), &side.voters, value, result)
    };
    let values = Vec::from_iter(both.iter().map(|(_, side)| side.name.clone()));
    VoteCounts::new(past, heading, values, vec![row(0), row(1)])
}
