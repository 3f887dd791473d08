//! The metrics of an epidemic: its duration, residue and traffic.

use super::delivery::Delivery;
use crate::message::WITH_STATE;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric {
        name: "rounds",
        title: "Rounds to reach all",
        says: "The round in which the last node came to have seen every update.",
        unit: Unit::Count,
        measure: |world| Some(world.checker::<Delivery>()?.rounds()? as f64),
    },
    &Metric {
        name: "residue",
        title: "Residue",
        says: "The fraction of all nodes that lack an update.",
        unit: Unit::Share,
        measure: |world| Some(world.checker::<Delivery>()?.lacking() as f64 / world.nodes() as f64),
    },
    &Metric {
        name: "traffic",
        title: "States sent per node",
        says: "The messages that carry a state, divided by the number of nodes.",
        unit: Unit::Count,
        measure: |world| Some(states_sent(world) as f64 / world.nodes() as f64),
    },
];

pub(crate) fn states_sent(world: &dyn World) -> u64 {
    WITH_STATE
        .iter()
        .map(|kind| world.stats().sent[*kind])
        .sum()
}
