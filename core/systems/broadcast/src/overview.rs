//! The experiments that the page offers for broadcast, and the accounts that explain its presets.

mod accounts;

pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{
    Experiment, is_scripted, is_violated, last_uncrashed, on_spare, spare_awaits,
};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::rerun(text!("Deliver without waiting"), |scenario| {
        let settings = json!({ "algorithm": "best-effort", "also_check": "causal-order" });
        (!is_scripted(scenario, "crash", 0)).then(|| json!({ "settings": settings }))
    })
    .when(|world| is_violated(world, "causal-order"))
    .promises("violated(causal-order)"),
    Experiment::inject(text!("Broadcast a message"), |scenario| {
        Some(json!({ "do": "broadcast", "node": last_uncrashed(scenario)? }))
    })
    .promises(
        "broadcasts == before.broadcasts + 1 \
            and deliveries >= before.deliveries + servers - down",
    ),
    Experiment::inject(text!("Crash a node"), |scenario| {
        on_spare(scenario, "crash", 0)
    })
    .when(|world| spare_awaits(world, 0, "data"))
    .promises("lost(to = target, reason = crashed) and deliveries < before.deliveries"),
];
