//! The metrics of a run with elections.

use super::properties::{Agreement, OneLeader};
use crate::kinds::index::{COORDINATOR, ELECTION, OK};
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric::new("protocol_messages", Unit::Count, |world| {
        Some(protocol_messages(world) as f64)
    })
    .title("Messages for elections")
    .description(
        "The election, ok and coordinator messages sent. As in textbooks, acknowledgements and \
         probes are not counted.",
    ),
    &Metric::new("leaders", Unit::Count, |world| {
        Some(world.checker::<OneLeader>()?.leaders().count() as f64)
    })
    .title("Leaders")
    .description("The live nodes that consider themselves the leader."),
    &Metric::new("elected_ms", Unit::Ms, |world| {
        Some(world.checker::<Agreement>()?.elected_at?.ms())
    })
    .title("Last change of leader")
    .description("When a node last learned of a new leader."),
];

/// Returns how many `election`, `ok` and `coordinator` messages have been sent.
pub(crate) fn protocol_messages(world: &dyn World) -> u64 {
    let sent = |kind| world.stats().sent[usize::from(kind)];
    sent(ELECTION) + sent(COORDINATOR) + sent(OK)
}
