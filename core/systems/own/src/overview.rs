//! What the page's first screen says about this system, and the experiments that it offers.

use quorumscope_engine::analysis::experiment::{Experiment, has_requests_left, on_spare};
use quorumscope_engine::analysis::overview::{Overview, Topic};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const OVERVIEW: Overview = Overview {
    violations: &[
        ("no-errors", text!("Program error")),
        ("unique", text!("Duplicate ID")),
    ],
    ..Overview::of(Topic::Scaling)
};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Isolate a server"), |scenario| {
        on_spare(scenario, "isolate", 0)
    })
    .when(has_requests_left)
    .promises(
        "lost(to = target, reason = partition) \
            and not delivered(to = target, from < servers, time_ms > at_ms + 100)",
    ),
    Experiment::inject(text!("Crash a server"), |scenario| {
        on_spare(scenario, "crash", 0)
    })
    .when(has_requests_left)
    .promises("lost(to = target, reason = crashed) and not sent(from = target, time_ms > at_ms)"),
    Experiment::rerun(text!("Lose half of the messages"), |_| {
        Some(json!({ "script": [{ "do": "omit", "per_mille": 500, "until_ms": 2000 }] }))
    })
    .promises(
        "count(lost) > count(sent(from < servers, to < servers, time_ms < 2000)) / 3 \
            and delivered(from < servers, to < servers, time_ms < 2000) and violated(convergence)",
    ),
];
