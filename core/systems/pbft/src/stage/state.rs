//! Reports the state of a replica or client as a JSON object.

use super::Run;
use crate::Pbft;
use crate::message::hex;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::NodeId;
use serde_json::Value;

/// Returns the state of `node`. A client reports only its view and its number of answered requests.
pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    let sketch = run.world.summary(node);
    let Pbft::Replica(replica) = run.node(node) else {
        return object!({ "view": sketch.round, "answered": sketch.done });
    };
    object!({
        "view": replica.view,
        "primary": replica.primary().0,
        "changing_view": !replica.active,
        "last_executed": replica.last_executed,
        "state_digest": hex(replica.service.state),
        "low_watermark": replica.log.low_watermark(),
        "high_watermark": replica.log.high_watermark(),
        "pending_requests": replica.pending.len() as u64,
        "view_timeout_ms": quorumscope_engine::base::json::ms(replica.view_timeout()),
    })
}
