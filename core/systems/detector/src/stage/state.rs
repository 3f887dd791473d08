//! A detector's state in reports: whom it suspects, and what it knows of each peer.

use super::Run;
use crate::Algorithm;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::NodeId;
use serde_json::Value;

/// Returns a node's state as JSON. Each peer's entry has its timeout and arrival statistics or, in
/// SWIM, its incarnation number.
pub(super) fn state(run: &Run<'_>, id: NodeId) -> Value {
    let node = run.node(id);
    let nodes = (0..run.membership().total()).map(NodeId);
    let peers = nodes.filter(|peer| node.context.settings.monitors(id, *peer));
    let suspected = |peer: &NodeId| node.suspects[peer.index()];
    let suspects: Vec<NodeId> = peers.clone().filter(suspected).collect();
    let entry = |peer: NodeId| {
        let mut entry = object!({ "node": peer, "suspected": suspected(&peer) });
        match &node.algorithm {
            Algorithm::Probes(probes) => {
                entry["incarnation"] = probes.members[peer.index()].incarnation.into();
            }
            Algorithm::Heartbeats(beats) => {
                let config = &node.context.settings;
                entry["timeout_ms"] = beats.timeout(peer).ms().into();
                if let Some(arrivals) = beats.arrival_stats(peer, config) {
                    let ms = |micros: f64| libm::round(micros) / 1000.0;
                    entry["mean_interval_ms"] = ms(arrivals.mean - config.pause.0 as f64).into();
                    entry["deviation_ms"] = ms(arrivals.sigma).into();
                }
            }
        }
        entry
    };
    let peers: Vec<Value> = peers.map(entry).collect();
    let mut state = object!({ "suspects": suspects, "peers": peers });
    if let Algorithm::Probes(probes) = &node.algorithm {
        state["incarnation"] = probes.members[id.index()].incarnation.into();
    }
    state
}
