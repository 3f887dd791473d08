//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;

pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{Experiment, is_violated, last_uncrashed};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::rerun(text!("Leave out the markers"), |_| {
        Some(json!({ "settings": { "algorithm": "naive" } }))
    })
    .when(|world| is_violated(world, "conservation"))
    .promises("violated(conservation)"),
    Experiment::inject(text!("Transfer money"), |_| {
        Some(json!({ "do": "transfer", "node": 0, "to": 1, "amount": 5 }))
    })
    .promises("count(delivered(kind = transfer)) == before.count(delivered(kind = transfer)) + 1"),
    Experiment::inject(text!("Take another snapshot"), |scenario| {
        // With a number that is in use, the node would only join that snapshot.
        let ids = scenario
            .script
            .iter()
            .filter_map(|action| action.args.number("id"));
        let id = ids.max().unwrap_or(1) + 1;
        Some(json!({ "do": "snapshot", "node": last_uncrashed(scenario)?, "id": id }))
    })
    .promises("snapshots == before.snapshots + 1"),
];
