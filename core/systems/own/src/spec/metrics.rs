//! The metrics of a run of the user's program.

use crate::client::Client;
use crate::history::Operation;
use crate::node::Node;
use crate::spec::workload::Workload;
use quorumscope_engine::declarations::metric::{LATENCY_MEAN, Metric, Unit};
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric::new("messages_per_op", Unit::Count, messages_per_operation)
        .title("Messages per operation")
        .description(
            "Messages between servers and with services, divided by the requests of clients. Of \
             the probes, only updates are counted.",
        ),
    &LATENCY_MEAN.measure(mean_latency),
];

/// Returns the operations of all clients.
pub(crate) fn operations(nodes: &[Node]) -> impl Iterator<Item = &Operation> {
    let clients = nodes.iter().filter_map(Node::client);
    clients.flat_map(Client::history)
}

/// Returns the messages among servers and services per client operation. Of the probes, only
/// updates count as operations.
fn messages_per_operation(world: &dyn World) -> Option<f64> {
    let nodes = world.node_states::<Node>()?;
    let sent: u64 = nodes
        .iter()
        .filter_map(Node::server)
        .map(|server| server.sent_to_servers + server.sent_to_services)
        .chain(
            nodes
                .iter()
                .filter_map(Node::service)
                .map(|service| service.answered),
        )
        .sum();
    let workload = Workload::of(world.scenario());
    let is_update =
        |operation: &Operation| workload.has_reads() && operation.request_type() != "read";
    let counted = operations(nodes).filter(|operation| !operation.is_probe || is_update(operation));
    let count = counted.count();
    (count > 0).then(|| sent as f64 / count as f64)
}

/// Returns the mean latency in milliseconds of the answered requests, without probes.
fn mean_latency(world: &dyn World) -> Option<f64> {
    let nodes = world.node_states::<Node>()?;
    let answered =
        || operations(nodes).filter(|operation| !operation.is_probe && operation.is_answered());
    let microseconds: u64 = answered()
        .map(|operation| operation.ended.since(operation.at).0)
        .sum();
    let count = answered().count();
    (count > 0).then(|| microseconds as f64 / 1000.0 / count as f64)
}
