//! Describes the state of a run for host pages.

use crate::view::View;
use quorumscope_engine::analysis::verdict::verdicts;
use quorumscope_engine::base::time::Time;
use quorumscope_session::present::Actor;
use serde_json::{Value, json};

/// Returns the state of the run as JSON: the playback position, the nodes and the verdict on each
/// property.
#[must_use]
pub fn state(view: &View) -> Value {
    let present = &view.present;
    let properties = present
        .properties
        .iter()
        .zip(view.reader.with_world(verdicts));
    let nodes = present.actors.iter();
    json!({
        "now_ms": present.now.ms(),
        "horizon_ms": view.clock.horizon.ms(),
        "complete": view.clock.complete,
        "playing": view.clock.playing,
        "busy": view.clock.busy,
        "ended": view.is_over(),
        "events": present.stats.events(),
        "trace_hash": format!("{:016x}", present.hash),
        "nodes": nodes.map(node).collect::<Vec<_>>(),
        "properties": properties
            .map(|(property, verdict)| json!({ "name": property.promise.name, "holds": property.holds(),
                "judged": property.checked, "status": verdict.status.name(), "reason": verdict.status.reason(),
                "guaranteed": verdict.given.is_guaranteed() }))
            .collect::<Vec<_>>(),
    })
}

fn node(actor: &Actor) -> Value {
    json!({
        "id": actor.id.0,
        "client": actor.client,
        "up": actor.status.up,
        "honest": actor.status.honest,
        "view": actor.summary.round,
        "phase": actor.summary.phase,
        "executed": actor.summary.done,
    })
}

/// Returns the run's duration: its end time if that is known, and otherwise the scenario's time
/// limit.
#[must_use]
pub fn duration(view: &View) -> Time {
    if view.clock.complete {
        view.clock.horizon
    } else {
        view.scenario.until
    }
}

/// Converts simulated time to seconds, the unit of player.js.
#[must_use]
pub fn seconds(at: Time) -> f64 {
    at.ms() / 1000.0
}
