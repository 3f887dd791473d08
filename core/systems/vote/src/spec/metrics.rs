//! The metrics that are measured in a run of the FLP vote.

use quorumscope_engine::declarations::metric::{DROPPED, Metric, Unit};
use quorumscope_engine::model::protocol::NodeId;

/// The vote's metrics, in the order in which a run's report lists them.
pub(crate) const ALL: &[&Metric] = &[&ROUNDS, &DECIDED, &MESSAGES, &DROPPED];

const ROUNDS: Metric = Metric::new("rounds", Unit::Count, |world| {
    let nodes = (0..world.scenario().membership.total()).map(NodeId);
    let rounds = nodes.map(|node| world.details(node).log.len());
    rounds.max().map(|rounds| rounds as f64)
})
.title("Rounds")
.description("The highest round that any process has started.");

const DECIDED: Metric = Metric::new("decided", Unit::Count, |world| {
    let nodes = (0..world.scenario().membership.total()).map(NodeId);
    Some(nodes.filter(|node| world.summary(*node).done > 0).count() as f64)
})
.title("Decided")
.description("Processes that have decided.");

const MESSAGES: Metric = Metric::new("messages", Unit::Count, |world| {
    Some(world.stats().total_sent() as f64)
})
.title("Messages")
.description("Messages that were sent.");
