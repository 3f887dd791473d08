//! This system's overview on the start page, and its suggested experiments.

mod accounts;
pub(crate) mod demos;

use crate::spec::settings;
use crate::{BALANCERS, SERVERS};
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{
    Experiment, has_requests_left, is_scripted, is_under_way, is_violated, on_spare,
};
use quorumscope_engine::declarations::opening::Opening;
use quorumscope_engine::fault::names::DUPLICATE;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::{Value, json};

fn is_rpc(scenario: &Scenario) -> bool {
    matches!(
        scenario.settings.name(settings::PROCEDURE.name),
        Some("add" | "set")
    )
}

/// Returns the initial view of a run that is not about load balancing, and so has no use for a
/// policy. Such a run has remote procedure calls, or has no load balancer.
pub(super) fn scenario_opening(scenario: &Scenario) -> Option<Opening> {
    if is_rpc(scenario) {
        // The duplicate table is offered only if a request can arrive twice.
        let mut actions = scenario.script.iter();
        let has_duplicates = scenario.settings.number(settings::ATTEMPTS.name) > Some(1)
            || actions.any(|action| action.fault.name == DUPLICATE);
        return Some(Opening {
            settings: if has_duplicates {
                &[
                    settings::ATTEMPTS.name,
                    settings::DUPLICATE_TABLE.name,
                    settings::TIMEOUT_MS.name,
                ]
            } else {
                &[settings::ATTEMPTS.name, settings::TIMEOUT_MS.name]
            },
            ..Opening::DEFAULT
        });
    }
    (scenario.membership.count(BALANCERS) == 0).then_some(Opening {
        settings: &["servers", "rate_per_s", "latency"],
        ..crate::stage::OPENING
    })
}

/// Returns the settings of an experiment that retries remote procedure calls, with the given
/// procedure and duplicate table. Returns `None` if the scenario makes no such calls.
fn retried(scenario: &Scenario, procedure: &str, table: &str) -> Option<Value> {
    let attempts = scenario
        .settings
        .number(settings::ATTEMPTS.name)
        .filter(|number| *number > 1);
    is_rpc(scenario).then(|| {
        json!({ "settings": { "attempts": attempts.unwrap_or(3), "procedure": procedure,
            "duplicate_table": table } })
    })
}

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::rerun(text!("Retry without a table"), |scenario| {
        retried(scenario, "add", "none")
    })
    .when(|world| is_violated(world, "done-once"))
    .promises("retries > 0 and violated(done-once)"),
    Experiment::rerun(text!("Retry an idempotent call"), |scenario| {
        retried(scenario, "set", "none")
    })
    .promises("count(work) > 1 and all_answered and report(\"servers.0.state.balance\") == 10"),
    Experiment::rerun(text!("Keep a table in memory"), |scenario| {
        retried(scenario, "add", "memory")
    })
    .promises("rule(name = resend-reply) and count(work) == 1 and all_answered"),
    Experiment::rerun(text!("Keep a table on disk"), |scenario| {
        retried(scenario, "add", "disk")
    })
    .promises("crashes > 0 and rule(name = resend-reply) and holds(done-once)"),
    Experiment::inject(text!("Crash a server"), |scenario| {
        on_spare(scenario, "crash", SERVERS).filter(|_| !is_scripted(scenario, "crash", BALANCERS))
    })
    .when(is_under_way)
    .promises("lost(kind = dispatch, to = target) and not sent(from = target, time_ms > at_ms)"),
    Experiment::inject(text!("Triple the load"), |_| {
        Some(json!({ "do": "surge", "per_mille": 3000 }))
    })
    .when(has_requests_left)
    .promises(
        "count(request(time_ms > at_ms, time_ms < at_ms + 500)) \
            > 2 * before.count(request(time_ms > at_ms, time_ms < at_ms + 500))",
    ),
    Experiment::inject(text!("Crash the load balancer"), |scenario| {
        on_spare(scenario, "crash", BALANCERS)
    })
    .when(is_under_way)
    .promises("answered < before.answered and not response(time_ms > at_ms + 100)"),
];
