//! An example scenario for each fault, behaviour, latency model and field.

use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems as systems;
use serde_json::{Value, json};

pub(super) fn documents() -> impl Iterator<Item = Scenario> {
    let script_actions = [
        json!({ "do": "crash", "node": 1 }),
        json!({ "do": "silence", "node": 4, "until_ms": 900 }),
        json!({ "do": "restart", "node": 2, "keeps": "stale", "lost_writes": 3 }),
        json!({ "do": "omit", "per_mille": 25 }),
        json!({ "do": "omit", "node": 1, "capacity": 4, "service_ms": 2 }),
        json!({ "do": "duplicate", "per_mille": 300, "within_ms": 70 }),
        json!({ "do": "reorder", "spread_ms": 120.5, "kinds": ["prepare"] }),
        json!({ "do": "slow", "from": 3, "extra_ms": 200 }),
        json!({ "do": "drift", "node": 2, "ppm": -5000 }),
        json!({ "at_ms": 100, "do": "pause", "node": 0, "until_ms": 1500 }),
        json!({ "do": "cut", "from": 0, "to": 1, "hold": true, "until_ms": 800 }),
        json!({ "do": "partition", "groups": [[0, 1], [2, 4]], "one_way": true }),
        json!({ "at_ms": 1500, "do": "heal" }),
        json!({ "do": "request", "client": 4, "read": true }),
        json!({ "at_ms": 10, "do": "tamper", "message": 12, "to": 3, "how": "delay", "extra_ms": 5 }),
        json!({ "do": "wear", "mttf_ms": 4000, "mttr_ms": 500, "until_ms": 15_000 }),
        json!({ "at_ms": 300, "do": "surge", "per_mille": 2500, "until_ms": 900 }),
        json!({ "at_ms": 90, "do": "dictate", "message": 4, "to": 1, "choice": "withhold" }),
        json!({ "at_ms": 300, "do": "isolate", "node": "leader", "until_ms": 900 }),
        json!({ "do": "partition", "groups": [["leader"], ["followers"]] }),
        json!({ "at_ms": 50, "do": "read" }),
        json!({ "at_ms": 50, "do": "write" }),
    ];
    let behaviours = systems::first().behaviours.iter();
    let byzantine = behaviours.map(|one| {
        let node = if one.by == NodeFilter::Requesting {
            4
        } else {
            0
        };
        json!({ "do": "corrupt", "node": node, "behaviour": one.name })
    });
    let models = [
        json!({ "model": "constant", "ms": 12.5 }),
        json!({ "model": "uniform", "min_ms": 5, "max_ms": 50 }),
        json!({ "model": "normal", "mean_ms": 40, "sd_ms": 9 }),
        json!({ "model": "exponential", "mean_ms": 25, "min_ms": 5 }),
        json!({ "model": "pareto", "min_ms": 10, "shape": 1.5, "max_ms": 1000 }),
        json!({ "model": "regions", "places": ["tokyo", "oregon", "ireland"] }),
    ];
    let whole = [
        json!({ "nodes": 7, "clients": 3, "quorum": 5, "seed": 9_007_199_254_740_991_u64, "until_ms": 2500.125 }),
        json!({ "workload": { "requests": 3, "gap_ms": 10.5, "reads_per_mille": 400 } }),
        json!({ "workload": { "requests": 8, "arrivals": "poisson", "rate_per_s": 20 } }),
        json!({ "settings": { "batch": 4, "window": 20, "checkpoint_interval": 5, "tentative": true, "read_only": true } }),
        json!({ "protocol": "store", "seed": "s100231", "script": [{ "do": "write", "key": "x", "value": "red" }] }),
        json!({ "title": "Week 6", "description": "A view change.", "names": ["Oslo", null, "Lima"] }),
        json!({ "notes": [{ "at_ms": 250.5, "text": "Who votes?", "pause": true }] }),
    ];
    let script_actions = script_actions
        .into_iter()
        .chain(byzantine)
        .map(|action| json!({ "seed": 7, "script": [action] }));
    let models = models.into_iter().map(|model| json!({ "latency": model }));
    let all: Vec<Value> = script_actions.chain(models).chain(whole).collect();
    all.into_iter().map(|document| crate::read(&document))
}
