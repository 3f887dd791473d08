//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
pub(crate) mod demos;

pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{
    Experiment, is_scripted, is_under_way, on_spare,
};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Write at the origin"), |_| {
        Some(json!({ "do": "write" }))
    })
    .when(is_under_way)
    .promises(
        "count(response(read = false)) > before.count(response(read = false)) \
                and violated(fresh) or down > 0 and asked == before.asked + 1",
    ),
    Experiment::inject(text!("Crash an edge cache"), |scenario| {
        // Without the origin, requests fail anyway.
        on_spare(scenario, "crash", crate::EDGES).filter(|_| !is_scripted(scenario, "crash", 0))
    })
    .when(is_under_way)
    .promises(
        "lost(to = target) \
            and count(rule(name = next)) > before.count(rule(name = next))",
    ),
    Experiment::inject(text!("Crash the origin"), |scenario| {
        on_spare(scenario, "crash", 0)
    })
    .when(is_under_way)
    .promises("lost(kind = fetch, to = target) and failed > before.failed"),
];
