//! The demo of delegation, which shows that a service is only as available as its provider, unless
//! it has a second provider or a fallback.

use super::{FAILED, after_fault};
use crate::spec::metrics::DEGRADED;
use crate::spec::settings;
use crate::{BALANCERS, PROVIDERS, SERVERS, kinds};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::check::condition::FailedNodes;
use quorumscope_engine::declarations::account::{
    StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::demo::{Demo, Slider, applies_rule};
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::metric::LATENCY_MEAN;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use serde_json::{Value, json};

/// The same demo with a load balancer and two servers, neither of which the idea needs.
pub(super) const BALANCED: Demo = Demo {
    name: "delegation",
    ..DEMO
};

pub(super) const DEMO: Demo = Demo {
    name: "provider",
    sliders: &[
        Slider::new("providers", &[1, 2], [&FAILED, &LATENCY_MEAN]),
        Slider::new(settings::FALLBACK.name, &[0, 1], [&FAILED, &DEGRADED]),
        Slider::new(
            settings::CALL_TIMEOUT_MS.name,
            &[50, 100, 200, 300, 500, 800],
            [&FAILED, &LATENCY_MEAN],
        ),
        Slider::latency([&FAILED, &LATENCY_MEAN]),
    ],
    is_premise: |scenario, action| {
        let first_provider = scenario.membership.nodes_of(PROVIDERS).next().map(NodeId);
        action.fault.name == names::CRASH && action.args.node("node") == first_provider
    },
    experiments: &[
        Experiment::rerun(text!("Add a second provider"), |_| remedy(2, false, 0))
            .promises("all_answered and latency_mean_ms > before.latency_mean_ms"),
        Experiment::rerun(text!("Serve a fallback"), |_| remedy(1, true, 0))
            .promises("failed == 0 and degraded > 0"),
        Experiment::rerun(text!("Fail over with a circuit breaker"), |_| {
            remedy(2, false, 2)
        })
        .promises("all_answered and rule(name = open)"),
    ],
    account: WrittenAccount::new(&["provider"], &[|world| super::point(world, conclusion)])
        .after(&[
            WrittenStep::at(Trigger::Start, |_| {
                Some(t!("For each request, your server calls the provider.").into())
            })
            .passage(70),
            WrittenStep::at(Trigger::EndOfRequest, |_| {
                Some(t!("The provider does work that you need not run yourself.").into())
            })
            .passage(500),
            WrittenStep::at(
                Trigger::Loss(kinds::CALL.name),
                |StepContext { world, .. }| {
                    let scenario = world.scenario();
                    let text = match (
                        scenario.membership.count(PROVIDERS),
                        scenario.settings.flag(settings::FALLBACK.name),
                    ) {
                        (2.., _) => {
                            t!("When a call times out, the server tries the other provider.")
                        }
                        (_, true) => t!("When a call times out, the server sends a fallback."),
                        _ => t!("When a call times out, even a healthy server must fail."),
                    };
                    Some(text.into())
                },
            )
            .passage(550),
        ])
        .concluding(),
};

fn are_providers_down(world: &dyn World) -> bool {
    let mut providers = world.scenario().membership.nodes_of(PROVIDERS);
    providers.all(|node| !world.node_status(NodeId(node)).up)
}

/// Returns the demo's closing caption, which says how the service coped with its faults.
fn conclusion(world: &dyn World) -> Option<String> {
    let faulty = FailedNodes::of(world);
    let Requests {
        asked,
        answered,
        failed,
        degraded,
        ..
    } = Requests::of(world);
    let has_provider = !faulty.has(PROVIDERS) || faulty.healthy(PROVIDERS) > 0;
    let is_unreachable = faulty.has(BALANCERS) || faulty.healthy(SERVERS) == 0;
    if faulty.has_client() {
        None
    } else if is_unreachable || has_provider && faulty.has(SERVERS) {
        after_fault(world, &faulty)
    } else if has_provider {
        let mut events = world.event_log().events.iter();
        let text = if events.any(|event| applies_rule(event, "open")) {
            t!("The circuit breaker skips the faulty provider, and no request fails")
        } else {
            t!("The other provider carries on, and no request fails")
        };
        (faulty.has(PROVIDERS) && answered == asked).then(|| text.into())
    } else if failed > degraded && are_providers_down(world) {
        Some(t!(
            "Every request needs a provider, so {n:its crash|the crash of all} is your outage: {failed} of {asked} requests {failed:fails|fail}",
            n = world.scenario().membership.count(PROVIDERS),
            failed = failed - degraded,
            asked
        ))
    } else if failed > degraded {
        Some(t!(
            "Every request needs a provider: {failed} of {asked} requests {failed:fails|fail}",
            failed = failed - degraded,
            asked
        ))
    } else {
        (degraded > 0 && answered + degraded == asked).then(|| {
            t!(
                "No request fails, but {degraded} of {asked} {degraded:gets|get} only a fallback",
                degraded,
                asked
            )
        })
    }
}

/// Returns the edit that sets the number of providers, the fallback and the circuit breaker's
/// threshold.
fn remedy(providers: u16, fallback: bool, breaker: u16) -> Option<Value> {
    Some(
        json!({ "cast": { "providers": providers }, "settings": { "fallback": fallback, "breaker": breaker } }),
    )
}
