//! The metrics of clock synchronization: clock errors, which no node can observe.

use crate::ClockNode;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::metric::{DROPPED, Metric, Unit};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;

/// All metrics, in the order in which reports list them.
pub(crate) const ALL: &[&Metric] = &[&WORST, &ERROR, &SKEW, &MESSAGES, &DROPPED];

/// Returns how far a node's clock is ahead of true time, in microseconds. The result is negative if
/// the clock is behind.
pub(crate) fn error(world: &dyn World, node: NodeId) -> i64 {
    let nodes = world.node_states::<ClockNode>();
    world.node_status(node).ahead + nodes.map_or(0, |nodes| nodes[node.index()].offset)
}

/// Returns the skew, which is the largest difference between two clocks, and the offset, which is
/// the largest difference between a clock and true time.
pub(crate) fn skew_and_offset(world: &dyn World) -> (Span, Span) {
    let errors = (0..world.scenario().membership.total()).map(|node| error(world, NodeId(node)));
    let (min, max) = errors.fold((i64::MAX, i64::MIN), |(min, max), error| {
        (min.min(error), max.max(error))
    });
    (
        Span(max.abs_diff(min)),
        Span(min.unsigned_abs().max(max.unsigned_abs())),
    )
}

const WORST: Metric = Metric::new("worst_error_ms", Unit::Ms, |world| {
    let nodes = (0..world.scenario().membership.total()).map(NodeId);
    let worst = nodes.filter_map(|node| world.worst_clock_error(node));
    worst.max().map(Span::ms)
})
.title("Maximum offset")
.description(
    "The largest difference between any clock and true time at any instant of the run, the \
     initial offsets included.",
);

const ERROR: Metric = Metric::new("error_ms", Unit::Ms, |world| {
    Some(skew_and_offset(world).1.ms())
})
.title("Current offset")
.description("The largest difference between any clock and true time at present (accuracy).");

const SKEW: Metric = Metric::new("apart_ms", Unit::Ms, |world| {
    Some(skew_and_offset(world).0.ms())
})
.title("Clock skew")
.description("The largest difference between any two clocks at present (precision).");

const MESSAGES: Metric = Metric::new("messages", Unit::Count, |world| {
    Some(world.stats().total_sent() as f64)
})
.title("Messages")
.description("Messages that were sent.");
