//! The state of replicas and clients in reports.

use super::Run;
use crate::engine::base::json::object::object;
use crate::engine::model::protocol::NodeId;
use crate::systems::pbft::Pbft;
use crate::systems::pbft::message::hex;
use serde_json::Value;

pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    let sketch = run.world.sketch(node);
    let Pbft::Replica(replica) = run.node(node) else {
        return object!({ "view": sketch.round, "answered": sketch.done });
    };
    object!({
        "view": replica.view,
        "primary": replica.primary().0,
        "changing_view": !replica.active,
        "last_executed": replica.executed,
        "state_digest": hex(replica.state),
        "low_watermark": replica.log.low(),
        "high_watermark": replica.log.high(),
        "pending_requests": replica.waiting.len() as u64,
        "view_timeout_ms": crate::engine::base::json::ms(replica.patience()),
    })
}
