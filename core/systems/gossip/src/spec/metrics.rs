//! The metrics of an epidemic: its duration, residue and traffic.

use super::delivery::Delivery;
use crate::message::WITH_STATE;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric::new("rounds", Unit::Count, |world| {
        Some(world.checker::<Delivery>()?.rounds()? as f64)
    })
    .title("Rounds to reach all")
    .description("The round in which the last node came to have seen every update."),
    &Metric::new("residue", Unit::Share, |world| {
        Some(world.checker::<Delivery>()?.lacking() as f64 / world.nodes() as f64)
    })
    .title("Residue")
    .description("The fraction of all nodes that lack an update."),
    &Metric::new("traffic", Unit::Count, |world| {
        Some(states_sent(world) as f64 / world.nodes() as f64)
    })
    .title("States sent per node")
    .description("The messages that carry a state, divided by the number of nodes."),
];

/// Counts the messages sent so far that carried a replica's state.
pub(crate) fn states_sent(world: &dyn World) -> u64 {
    WITH_STATE
        .iter()
        .map(|kind| world.stats().sent[usize::from(*kind)])
        .sum()
}
