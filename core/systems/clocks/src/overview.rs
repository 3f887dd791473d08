//! The experiments that the page offers for clock synchronization, and the accounts, which explain
//! a whole run in a few captioned steps.
//!
//! This file has the account of clocks that drift apart without any correction. The module `resync`
//! has the other account.

mod resync;

use crate::spec::{settings, skew_and_offset};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::experiment::{
    Experiment, has_time_left, is_scripted, on_spare,
};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use serde_json::json;

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    WrittenAccount::new(&["drifting-apart"], &[uncorrected])
        .after(DRIFT)
        .concluding(),
    resync::SLOW_CLOCKS,
];

/// The speed at which drift is watched, in simulated milliseconds per second.
const DRIFT_SPEED: u32 = 8_000;

const DRIFT: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Start, |StepContext { world, at, .. }| {
        let sentence =
            t!("The clocks start at the true time, but run at slightly different rates.");
        steady_gain(world).map(|_| AccountStep::new(at, sentence))
    })
    .passage(DRIFT_SPEED),
    WrittenStep::showing(Trigger::Start, |StepContext { world, .. }| {
        let sentence = t!(
            "Each second adds {time} to the gap between them.",
            time = duration(steady_gain(world)?)
        );
        Some(AccountStep::new(Time(world.now().0 / 3), sentence))
    })
    .passage(DRIFT_SPEED),
];

/// Returns how much the skew grows per second. Returns `None` unless the clocks start equal and
/// only a constant drift separates them.
fn steady_gain(world: &dyn World) -> Option<Span> {
    let scenario = world.scenario();
    let is_steady = scenario.script.iter().all(|action| {
        action.fault.name == "drift" && action.at == Time::ZERO && action.until.is_none()
    });
    let (skew, _) = skew_and_offset(world);
    // Scale the skew to one second, in microseconds. At time zero, the division gives `None`.
    let gain = Span(
        skew.0
            .saturating_mul(1_000_000)
            .checked_div(world.now().0)?,
    );
    let starts_on_time = scenario.settings.span(settings::SPREAD_MS.name) == Some(Span::ZERO);
    (is_steady && starts_on_time && gain > Span::ZERO).then_some(gain)
}

/// Returns the closing step, which says how far apart the clocks are, if the run has no
/// synchronization.
fn uncorrected(world: &dyn World) -> Option<AccountStep> {
    let is_uncorrected = world.scenario().settings.name(settings::MODE.name) == Some("none");
    let (skew, _) = skew_and_offset(world);
    let sentence = t!(
        "After {time} without a correction, the clocks are {skew} apart.",
        time = duration(world.now().since(Time::ZERO)),
        skew = duration(skew)
    );
    is_uncorrected.then_some(AccountStep::new(world.now(), sentence))
}

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Delay one direction"), |scenario| {
        (synchronizes(scenario) && !is_scripted(scenario, "crash", 0))
            .then(|| json!({ "do": "slow", "from": 0, "extra_ms": 200 }))
    })
    .when(has_time_left)
    .promises("last(clock_set).error_ms < -50 and last(clock_set).time_ms > at_ms"),
    Experiment::inject(text!("Crash a time server"), |scenario| {
        on_spare(scenario, "crash", 0).filter(|_| synchronizes(scenario))
    })
    .when(|world| has_time_left(world) && !awaits_first_poll(world))
    .promises("not clock_set(time_ms > at_ms + 300) and apart_ms > before.apart_ms"),
    Experiment::inject(text!("Make a clock run fast"), |scenario| {
        let node = scenario.membership.nodes_of(1).next()?;
        Some(json!({ "do": "drift", "node": node, "ppm": 200_000 }))
    })
    .when(has_time_left)
    .promises(
        "report(\"nodes.0.state.offset_ms\") > before.report(\"nodes.0.state.offset_ms\") + 50",
    ),
];

/// Returns whether the scenario synchronizes its clocks. Otherwise no message is sent, so a fault
/// of the server or of a link changes nothing.
fn synchronizes(scenario: &Scenario) -> bool {
    scenario.settings.name(settings::MODE.name) != Some("none")
}

/// Returns whether the Berkeley coordinator has yet to send its first poll. The coordinator speaks
/// first, so crashing it before then would leave an empty run.
fn awaits_first_poll(world: &dyn World) -> bool {
    let is_berkeley = world.scenario().settings.name(settings::MODE.name) == Some("berkeley");
    is_berkeley && (world.now() == Time::ZERO || world.stats().total_sent() == 0)
}
