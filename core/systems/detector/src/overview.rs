//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
mod twins;

use crate::spec::settings;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{Experiment, has_time_left, on_spare};
use quorumscope_engine::text;
use quorumscope_engine::world::World;
use serde_json::json;

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Crash a node"), |scenario| {
        on_spare(scenario, "crash", 0)
    })
    .when(|world| has_time_left(world) && has_heard_heartbeats(world))
    .promises(
        "last(suspected(peer = target)).time_ms > at_ms \
            and not trusted(peer = target, id > last(suspected(peer = target)).id)",
    ),
    Experiment::inject(text!("Delay all messages"), |scenario| {
        let extra = scenario.settings.span(settings::TIMEOUT_MS.name)?.ms() + 150.0;
        Some(json!({ "do": "slow", "extra_ms": extra }))
    })
    .when(has_time_left)
    .promises("mistakes > before.mistakes"),
    Experiment::rerun(text!("Wait longer before suspecting"), |_| {
        Some(json!({ "settings": { "timeout_ms": 800 } }))
    })
    .promises("mistakes < before.mistakes and (not lost(reason = crashed) or detection_mean_ms > before.detection_mean_ms)"),
];

/// Returns whether the run has lasted two heartbeat intervals, so that the visitor has seen the
/// detector at work.
fn has_heard_heartbeats(world: &dyn World) -> bool {
    let period = world
        .scenario()
        .settings
        .span(settings::BEAT_MS.name)
        .unwrap_or_default();
    world.now().0 >= 2 * period.0
}
