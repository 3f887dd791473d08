//! Writes a process's state as JSON for reports: its initial value, estimate, decision, round and
//! phase.

use super::Run;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::NodeId;
use serde_json::Value;

pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    let voter = run.node(node);
    let phase = match (voter.round, voter.proposed) {
        (0 | u32::MAX, _) => None,
        (_, false) => Some("report"),
        (_, true) => Some("propose"),
    };
    object!({
        "initial_value": u8::from(voter.context.settings.initial_value(node)),
        "estimate": u8::from(voter.estimate),
        "decision": voter.decided.map(u8::from),
        "round": voter.last_round(),
        "phase": phase,
    })
}
