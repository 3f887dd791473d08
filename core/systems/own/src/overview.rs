//! Supplies the page's first screen for a user's own program: the bound on traitors, the set-up of
//! attacks, and the experiments on offer.

mod accounts;

use crate::spec::settings::tolerates_traitors;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::attack::{Attacks, Occasion, Traitors};
use quorumscope_engine::declarations::experiment::{Experiment, has_requests_left, on_spare};
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::json;

/// Returns the bound n ≥ 3f + 1 if the program is meant to tolerate traitors.
pub(super) fn bound(scenario: &Scenario) -> Option<Bound> {
    tolerates_traitors(&scenario.settings).then(|| Bound::byzantine(scenario, 3, 1))
}

pub(super) const ATTACKS: Attacks = Attacks {
    leading: &["two-faced", "silent", "program"],
    follower_lie: None,
    occasions: &[
        Occasion {
            behaviours: &["withhold"],
            description: text!(
                "Each server has a client. The first servers are traitors, and send nothing to the last."
            ),
            argument: |scenario| {
                (scenario.servers() > 1)
                    .then(|| ("to", Value::Nodes(vec![NodeId(scenario.servers() - 1)])))
            },
            ..WITH_CLIENTS
        },
        WITH_CLIENTS,
    ],
    needs: &[
        (
            "two-faced",
            text!("Its copies must send different messages of one type to the other servers."),
        ),
        (
            "program",
            text!(
                "Its program must send something else than the main file does, before any error."
            ),
        ),
    ],
};

/// The default set-up for an attack. Each server gets a client, because a traitor needs an input,
/// and only a client sees what a correct server has done. The traitors are the first servers,
/// because programs often let the first server lead.
const WITH_CLIENTS: Occasion = Occasion {
    behaviours: &["two-faced", "program", "silent", "delay", "replay"],
    description: text!("Each server has a client, and the first servers are traitors."),
    traitors: Traitors::From(0),
    clients: Occasion::ONE_EACH,
    ..Occasion::NONE
};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Cut off a server"), |scenario| {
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
    Experiment::inject(text!("Lose half of the messages"), |_| {
        Some(json!({ "do": "omit", "per_mille": 500, "until_ms": 2000 }))
    })
    .when(has_requests_left)
    .promises(
        "count(lost) > before.count(lost) and count(lost) > count(sent(from < servers, to < servers, time_ms >= at_ms, \
            time_ms < at_ms + 2000)) / 3 \
            and delivered(from < servers, to < servers, time_ms > at_ms, time_ms < at_ms + 2000) \
            and violated(convergence)",
    ),
];
