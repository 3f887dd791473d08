//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;

use crate::spec::settings;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{Experiment, on_spare, spare_awaits};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Crash a node"), |scenario| {
        on_spare(scenario, "crash", 0)
    })
    .when(|world| spare_awaits(world, 0, "request"))
    .promises("lost(kind = request, to = target, reason = crashed) and waiting > 0"),
    Experiment::rerun(text!("Let all request at once"), |_| {
        Some(json!({ "script": [], "settings": { "entries": 1, "gap_ms": 0 } }))
    })
    .promises(
        "distinct(sent(kind = request, time_ms == 0).from) == entries \
            and entries >= servers - 2",
    ),
    Experiment::rerun(text!("Pause a lease holder"), |scenario| {
        let pause = scenario
            .settings
            .span(settings::LEASE_MS.name)?
            .times(2)
            .ms();
        Some(
            json!({ "settings": { "algorithm": "lease", "entries": 0 }, "script": [
            { "do": "acquire", "node": 0, "hold_ms": pause },
            { "at_ms": 50, "do": "acquire", "node": 1 }] }),
        )
    })
    .promises("rule(name = lease-expiry) and most_inside == 2"),
];
