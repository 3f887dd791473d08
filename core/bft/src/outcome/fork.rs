//! Shows how two correct servers came to decide conflicting values.
//!
//! Such a fork violates agreement. Each server decided on a quorum of votes, so the explanation is
//! a table that sets the two quorums side by side.

use super::Side;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::figure::{VoteCounts, VoteRow};
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// Builds a table with one row for each of the two servers, which lists the votes that the server
/// counted.
///
/// `past` is the run at the moment of the violation. `result` describes what a server did, given
/// its number of votes and the name of the value.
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
