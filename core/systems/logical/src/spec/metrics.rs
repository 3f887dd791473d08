//! The metrics of logical clocks: how many pairs of events are causally ordered.

use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use std::collections::BTreeMap;

/// All metrics, in the order in which reports list them.
pub(crate) const ALL: &[&Metric] = &[&EVENTS, &ORDERED, &CONCURRENT, &MISLED];

/// Returns four counts: events, causally ordered pairs, concurrent pairs, and concurrent pairs with
/// different Lamport timestamps.
///
/// No pair has to be compared. The entries of a vector add up to the size of the event's causal
/// past plus one, and events with equal Lamport timestamps are always concurrent.
pub(crate) fn pairs(world: &dyn World) -> [u64; 4] {
    let mut events = 0_u64;
    let mut ordered = 0;
    let mut tied = 0;
    let mut by_timestamp: BTreeMap<u32, u64> = BTreeMap::new();
    let nodes = (0..world.scenario().membership.total()).map(NodeId);
    for cell in nodes.flat_map(|node| world.details(node).log) {
        let (_, vector) = &cell.votes[0];
        events += 1;
        ordered += vector.iter().map(|(_, count)| count).sum::<u64>() - 1;
        let same_timestamp = by_timestamp.entry(cell.round).or_default();
        // Each earlier event with the same timestamp forms a tied pair with this one.
        tied += *same_timestamp;
        *same_timestamp += 1;
    }
    let concurrent = (events * events.saturating_sub(1) / 2).saturating_sub(ordered);
    [events, ordered, concurrent, concurrent.saturating_sub(tied)]
}

const EVENTS: Metric = Metric::new("events", Unit::Count, |world| Some(pairs(world)[0] as f64))
    .title("Events")
    .description("Local, send and receive events at all nodes.");
const ORDERED: Metric = Metric::new("ordered", Unit::Count, |world| Some(pairs(world)[1] as f64))
    .title("Causally ordered pairs")
    .description("Pairs of events one of which happened before the other.");
const CONCURRENT: Metric = Metric::new("concurrent", Unit::Count, |world| {
    Some(pairs(world)[2] as f64)
})
.title("Concurrent pairs")
.description("Pairs of events neither of which happened before the other.");
const MISLED: Metric = Metric::new("misleading", Unit::Count, |world| {
    Some(pairs(world)[3] as f64)
})
.title("Falsely ordered pairs")
.description(
    "Concurrent pairs with different Lamport timestamps: these timestamps cannot detect \
     concurrency.",
);
