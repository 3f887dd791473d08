//! The state of each node of the service, for reports.

use super::super::balancer::{Balancer, Rotation};
use super::super::server::{Breaker, Server};
use super::super::{SERVERS, Service};
use super::Run;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{DiskState, NodeId, Protocol};
use serde_json::Value;

pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    let status = run.world.node_status(node);
    // A crashed node is reported as it would restart, since a crash loses its queues and its work
    // in progress.
    let restarted = (!status.up).then(|| run.node(node).rebooted(DiskState::Everything));
    match restarted.as_ref().unwrap_or_else(|| run.node(node)) {
        Service::Balancer(state) => balancer(state, run.now().0 as i64 + status.ahead),
        Service::Server(state) => server(state),
        Service::Provider(provider) => object!({
            "busy_cores": provider.cores.busy(),
            "queue_length": provider.cores.waiting.len(),
            "processed": provider.summary().done,
        }),
        Service::Client(client) => object!({
            "target": client.target.0,
            "succeeded": client.stats.answered,
            "fallbacks": client.stats.degraded,
            "failed": client.stats.failed,
            "outstanding": client.pending_count(),
            "retries": client.stats.retries,
            "ignored_responses": client.stats.wasted,
        }),
    }
}

fn balancer(balancer: &Balancer, now: i64) -> Value {
    let first = balancer.context.membership.nodes_of(SERVERS).start;
    let server = |(index, outstanding): (u16, u32)| {
        let status = match balancer.rotation(index) {
            Rotation::In => "in-rotation",
            Rotation::Out => "out-of-rotation",
            Rotation::Booting => "booting",
            Rotation::Off => "off",
        };
        object!({ "id": first + index, "status": status, "outstanding": outstanding })
    };
    let servers: Vec<Value> = (0..).zip(balancer.outstanding(now)).map(server).collect();
    object!({
        "servers": servers,
        "queue_length": balancer.queue.len(),
        "responses": balancer.stats.answered,
        "rejected": balancer.stats.rejected,
        "hedged": balancer.stats.hedges,
        "ignored_results": balancer.stats.wasted,
    })
}

fn server(server: &Server) -> Value {
    let name = |breaker: &Breaker| match breaker {
        Breaker::Closed(_) => "closed",
        Breaker::Open(_) => "open",
        Breaker::HalfOpen(_) => "half-open",
    };
    let breakers: Vec<&str> = server.calls.breakers.iter().map(name).collect();
    object!({
        "busy_cores": server.cores.busy(),
        "queue_length": server.cores.waiting.len(),
        "backlog_ms": server.summary().work.ms(),
        "processed": server.counters.processed,
        "rejected": server.counters.rejected,
        "queue_timeouts": server.counters.dropped,
        "outstanding_calls": server.calls.pending_count(),
        "circuit_breakers": breakers,
        "balance": server.account.current.balance,
        "recorded_calls": server.account.current.entries,
    })
}
