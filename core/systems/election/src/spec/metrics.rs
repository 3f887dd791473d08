//! The metrics of a run with elections.

use super::properties::{Agreement, OneLeader};
use crate::message::ACK;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric {
        name: "protocol_messages",
        title: "Messages for elections",
        says: "The election, ok and coordinator messages sent. As in textbooks, acknowledgements and probes are not counted.",
        unit: Unit::Count,
        measure: |world| Some(protocol_messages(world) as f64),
    },
    &Metric {
        name: "leaders",
        title: "Leaders",
        says: "The live nodes that consider themselves the leader.",
        unit: Unit::Count,
        measure: |world| Some(world.checker::<OneLeader>()?.leaders().count() as f64),
    },
    &Metric {
        name: "elected_ms",
        title: "Last change of leader",
        says: "When a node last learned of a new leader.",
        unit: Unit::Ms,
        measure: |world| Some(world.checker::<Agreement>()?.elected_at?.ms()),
    },
];

pub(crate) fn protocol_messages(world: &dyn World) -> u64 {
    world.stats().sent.iter().take(ACK.into()).sum()
}
