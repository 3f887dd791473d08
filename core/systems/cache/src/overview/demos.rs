//! The demo of caching, which shows that a copy near the reader is fast but may be stale.

use crate::overview::EXPERIMENTS;
use crate::spec::settings;
use crate::{EDGES, ORIGIN, kinds, rules};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::condition::FailedNodes;
use quorumscope_engine::check::consistency;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::demo::{Demo, Slider};
use quorumscope_engine::declarations::metric::{LATENCY_MEAN, STALE};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::resize::resized;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

pub(crate) const ALL: &[Demo] = &[Demo {
    name: "caching",
    sliders: &[
        Slider::new("edges", &[0, 1, 2, 3], [&LATENCY_MEAN, &STALE]),
        Slider::new(
            "reads_per_mille",
            &[50, 60, 70, 80, 90, 95, 100],
            [&STALE, &LATENCY_MEAN],
        )
        .averaged(24),
        Slider::new(
            settings::TTL_MS.name,
            &[100, 500, 1000, 2000, 3000, 5000],
            [&LATENCY_MEAN, &STALE],
        ),
    ],
    is_premise: |_, _| false,
    experiments: &[
        EXPERIMENTS[0].after_editing(three_caches),
        EXPERIMENTS[1].after_editing(three_caches),
        EXPERIMENTS[2]
            .after_editing(three_caches)
            .promises("response(time_ms > at_ms + 200) and failed > 0"),
    ],
    account: WrittenAccount::new(
        &["caching"],
        &[|world| Some(AccountStep::closing(world, &conclusion(world)?))],
    )
    .after(PASSAGES)
    .concluding(),
}];

/// The captioned steps that lead up to the demo's conclusion.
const PASSAGES: &[WrittenStep] = &[
    WrittenStep::at(Trigger::Start, |StepContext { world, .. }| {
        let text = if has_cache(world) {
            t!("Cache miss: an empty cache must ask the origin.")
        } else {
            t!("A request travels all the way to the origin, and back.")
        };
        Some(text.into())
    })
    .passage(45),
    WrittenStep::at(Trigger::EndOfRequest, |StepContext { world, .. }| {
        (!has_cache(world))
            .then(|| t!("Without a cache, every request makes that long trip.").into())
    })
    .passage(500),
    WrittenStep::at(Trigger::Rule(rules::HIT.name), |_| {
        Some(t!("Once a cache has a copy, it answers by itself.").into())
    })
    .passage(500),
    WrittenStep::at(
        Trigger::Send(kinds::PUT.name),
        |StepContext { world, event, .. }| {
            (has_cache(world) && !is_origin_struck_by(world.scenario(), event.at)).then(|| {
                t!("Writes go to the origin, while caches answer from their copies.").into()
            })
        },
    )
    .passage(60),
    WrittenStep::at(
        Trigger::Send(kinds::STORED.name),
        |StepContext { world, .. }| {
            let is_untold = world.scenario().settings.name(settings::COHERENCE.name) == Some("ttl");
            (has_cache(world) && is_untold)
                .then(|| t!("The origin has the new value, but no cache is told.").into())
        },
    )
    .passage(200),
];

fn has_cache(world: &dyn World) -> bool {
    world.scenario().membership.count(EDGES) > 0
}

/// Returns whether the origin has had a fault by the time `at`, so that a write may not reach it.
fn is_origin_struck_by(scenario: &Scenario, at: Time) -> bool {
    let mut faults = scenario.script.iter().filter(|action| action.is_failure());
    faults.any(|fault| fault.at <= at && fault.subjects().contains(&ORIGIN))
}

/// Adds three edge caches, so that each client has one in its region. Returns `None` if the
/// scenario already has a cache.
fn three_caches(scenario: &Scenario) -> Option<Scenario> {
    let has_none = scenario.membership.count(EDGES) == 0;
    has_none.then(|| resized(scenario, scenario.membership.with(EDGES, 3), &[]).0)
}

/// Returns the demo's closing caption, or `None` if no sentence fits the run.
fn conclusion(world: &dyn World) -> Option<String> {
    let requests = Requests::of(world);
    let faulty = FailedNodes::of(world);
    let stale = consistency::stale(&consistency::of_run(world)).len();
    if faulty.has_client() {
        return None;
    } else if faulty.since(ORIGIN).is_some() {
        return without_origin(world, requests);
    } else if requests.failed > 0 {
        return None;
    } else if stale > 0 {
        return Some(t!(
            "{stale:A read gets|# reads get} an outdated copy",
            stale
        ));
    } else if faulty.has(EDGES) {
        let (slowest, ..) = requests
            .slowest
            .filter(|_| requests.answered == requests.asked)?;
        return Some(t!(
            "No request fails with a faulty cache, but the slowest takes {time}",
            time = duration(slowest)
        ));
    } else if world
        .scenario()
        .script
        .iter()
        .any(FaultInjection::is_failure)
    {
        // The mean latency would include the time before the repair, so it is not reported.
        return None;
    }
    // The metric is in milliseconds, and a `Span` in microseconds.
    let latency = duration(Span(((LATENCY_MEAN.measure)(world)? * 1000.0) as u64));
    Some(match world.scenario().membership.count(EDGES) {
        0 => t!(
            "The origin is far away: a request takes {time} on average",
            time = latency
        ),
        n => t!(
            "With {n:one cache|# caches}, a request takes {time} on average",
            n,
            time = latency
        ),
    })
}

/// Returns the closing caption of a run with a faulty origin, which says how far the caches could
/// serve the clients.
fn without_origin(world: &dyn World, requests: Requests) -> Option<String> {
    let Requests {
        asked,
        answered,
        failed,
        ..
    } = requests;
    let scenario = world.scenario();
    let serves_expired =
        settings(&scenario.settings, &scenario.membership).stale_if_error > Span::ZERO;
    if !has_cache(world) {
        (failed > 0).then(|| {
            t!(
                "Every request needs the origin: {failed} of {asked} requests {failed:fails|fail}",
                failed,
                asked
            )
        })
    } else if answered == asked {
        Some(t!("The caches answer from their copies, and no request fails yet").into())
    } else {
        (failed > 0 && !serves_expired).then(|| {
            t!(
                "Without the origin, a copy lasts only until it expires: {failed} of {asked} requests {failed:fails|fail}",
                failed,
                asked
            )
        })
    }
}
