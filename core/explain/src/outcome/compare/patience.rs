//! Decides whether timeouts are to blame for a failure, by replaying the run with longer timeouts.
//!
//! Timeouts are to blame if the longer ones keep correct leaders from being replaced, or let the
//! run finish. Longer timeouts change the whole schedule, so a replay counts as evidence only if
//! the faults still strike in it and it violates no further property.

use super::factors;
use super::sequel::Sequel;
use crate::outcome::explainer::Explainer;
use crate::outcome::means;
use crate::outcome::measure::{Fault, Record, leaders, work};
use crate::outcome::timeouts::{fitting_factor, headroom, scaled};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::fault::Family;
use quorumscope_engine::model::parameter::{Parameter, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::trials::{Trials, longer};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// A timeout of this many round trips is long enough for any one operation.
const AMPLE_TRIPS: u64 = 8;

/// Returns whether longer timeouts prevent the replacement of correct leaders, or let the run
/// finish.
pub(super) async fn are_timeouts_to_blame(
    world: &dyn World,
    explainer: &Explainer,
    run: &Record,
    sequel: Option<Sequel>,
    trials: &Trials,
) -> bool {
    let scenario = world.scenario();
    let timeouts = explainer.timeouts;
    let needless_in_run = run.leaders.needless;
    // The headroom is in thousandths, so a value below 1000 means that a timeout is too short for
    // the latency.
    let is_tight = headroom(scenario, timeouts).is_some_and(|headroom| headroom < 1000);
    let base_factor = fitting_factor(scenario, timeouts);
    let is_evidence = |trial: &dyn World| {
        let replay = Record::of(trial, explainer);
        let broken_in_run = run.broken();
        // A fault that strikes only during a needless change of leader goes with that change.
        let may_lose = is_tight || needless_in_run > 0 && replay.acted().count() > 0;
        (may_lose || !run.loses_in(&replay, |_| true))
            && replay.untargeted() <= run.untargeted()
            && replay
                .broken()
                .iter()
                .all(|name| broken_in_run.contains(name))
    };
    // Needless changes of leader, or a run that more time does not finish, go on to the replays
    // below. Any other unfinished run gets one replay, if its timeouts are tight.
    match sequel {
        _ if timeouts.is_empty() => return false,
        _ if needless_in_run > 0 => {}
        Some(Sequel::Stalls(_) | Sequel::Advances(_)) => {}
        Some(_) if is_tight => {
            let patient = aligned(world, explainer, scaled(scenario, timeouts, base_factor)).await;
            let trial = trials.run(&patient).await;
            return trial.is_some_and(|trial| {
                !work::is_unfinished(&*trial, explainer) && is_evidence(&*trial)
            });
        }
        _ => return false,
    }
    // If the latency alone does not explain the timeouts, one replay might go well by chance, so
    // two must agree.
    let factors: &[u64] = if is_tight { &[2] } else { &[4, 16] };
    for factor in factors.iter().map(|factor| factor * base_factor) {
        let patient = longer(&scaled(scenario, timeouts, factor), factor);
        let trial = trials.run(&aligned(world, explainer, patient).await).await;
        let Some(trial) = trial.filter(|trial| is_evidence(&**trial)) else {
            // Beyond the budget, the run itself shows that a working leader was replaced.
            return trials.is_exceeded() && needless_in_run > 0;
        };
        let needless_in_replay = leaders::history(&*trial, explainer, trials).await.needless;
        let has_fewer =
            needless_in_replay == 0 || is_tight && 2 * needless_in_replay < needless_in_run;
        let must_finish = needless_in_run == 0 || sequel.is_some_and(Sequel::is_stuck);
        if !has_fewer || must_finish && work::is_unfinished(&*trial, explainer) {
            return false;
        }
    }
    needless_in_run > 0 || !trials.is_exceeded()
}

/// Adjusts the script of `patient`, a scenario with longer timeouts. Such timeouts postpone the
/// first election, so the later actions are delayed by as much.
async fn aligned(world: &dyn World, explainer: &Explainer, mut patient: Scenario) -> Scenario {
    if patient.script.is_empty() || explainer.first_round.is_none() || explainer.collects_votes {
        return patient;
    }
    let trials = Trials::of(world);
    let Some(original_election) = first_election(world.scenario(), &trials).await else {
        return patient;
    };
    let mut beginning = patient.clone();
    beginning
        .script
        .retain(|action| action.at <= original_election);
    let delayed_election = first_election(&beginning, &trials).await;
    let delay = delayed_election.map_or(Span::ZERO, |election| {
        election.max(original_election).since(original_election)
    });
    for action in &mut patient.script {
        let moved = |at: Time| {
            if at > original_election {
                at + delay
            } else {
                at
            }
        };
        (action.at, action.until) = (moved(action.at), action.until.map(moved));
    }
    patient
}

async fn first_election(scenario: &Scenario, trials: &Trials) -> Option<Time> {
    let has_leader = |world: &dyn World| {
        (0..world.scenario().servers()).any(|node| world.summary(NodeId(node)).leads)
    };
    Some(trials.run_to_first(scenario, has_leader).await?.now())
}

/// Looks for a timeout that is too short for slow messages, in a system without an explainer.
///
/// Returns the round-trip time and the name of a shorter timeout that makes the run fail even when
/// all other timeouts are ample.
pub(super) async fn short_timeout(
    scenario: &Scenario,
    run: &Record,
    explainer: &Explainer,
    trials: &Trials,
) -> Option<(Span, &'static str)> {
    let may_delay = |fault: &&Fault| {
        matches!(
            fault.action.fault.family,
            Family::Timing | Family::Byzantine
        )
    };
    let delays = Vec::from_iter(run.acted().filter(may_delay));
    let mut extra_delay = Span::ZERO;
    for fault in &delays {
        extra_delay = extra_delay.max(fault.action.args.span("extra_ms")?);
    }
    let goes_well = async |changed: &Scenario| {
        let trial = trials.run(changed).await?;
        Some(work::requests(&*trial).failed == 0 && !work::is_unfinished(&*trial, explainer))
    };
    // A delay explains nothing if the run fails without it too.
    if !delays.is_empty() {
        let without_delays = factors::lacking(scenario, &factors::actions(delays))?;
        goes_well(&without_delays).await?.then_some(())?;
    }
    let round_trip = extra_delay + scenario.latency.upper_bound()?.times(2);
    let timeout = |setting: &Parameter| {
        let span = scenario.settings.span(setting.name)?;
        let is_timeout = means(scenario, setting.name, Meaning::Timeout);
        (is_timeout && span > Span::ZERO).then_some((setting.name, span))
    };
    let timeouts = Vec::from_iter(scenario.spec.parameters.iter().filter_map(timeout));
    // Replays the run with every timeout made ample, except the one named `kept`.
    let succeeds = async |kept: &str| {
        let mut patient = longer(scenario, AMPLE_TRIPS);
        for (name, span) in timeouts.iter().filter(|(name, _)| *name != kept) {
            let ample = round_trip.max(*span).times(AMPLE_TRIPS).min(Span::MAX);
            patient.settings.0.insert(name, Value::Span(ample));
        }
        goes_well(&patient).await
    };
    // Blame the first short timeout that makes the run fail by itself. The empty name keeps no
    // timeout, which checks that ample timeouts succeed.
    for (name, _) in timeouts.iter().filter(|(_, span)| *span < round_trip) {
        if !succeeds(name).await? {
            return succeeds("").await?.then_some((round_trip, name));
        }
    }
    None
}
