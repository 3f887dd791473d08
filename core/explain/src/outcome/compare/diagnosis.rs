//! Decides which kind of outcome a run without a violation has.
//!
//! `diagnose` tests the possible explanations in turn: a missing quorum, timeouts that are too
//! short, unfinished work, failed requests and an outage. Some of the tests need replays, for
//! example with a later time limit.
//!
//! A run that finished well is still not called "tolerated" if its faults never struck, if theory
//! gives no guarantee, or if nothing was checked.

use super::causes::exceeds;
use super::factors;
use super::patience::are_timeouts_to_blame;
use super::sequel::{Sequel, sequel};
use crate::outcome::OutcomeKind;
use crate::outcome::explainer::Explainer;
use crate::outcome::measure::voters::{Outage, Voters};
use crate::outcome::measure::{Record, work};
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::analysis::verdict::verdicts;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::PROGRESS;
use quorumscope_engine::check::property::{Property, PropertyStatus};
use quorumscope_engine::fault::{Family, FaultInjection, names};
use quorumscope_engine::model::programmable;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};

/// A kind of outcome, together with the details that the run's record does not hold.
pub(crate) enum Finding {
    Violated(&'static Property),
    NoQuorum,
    TimeoutTooShort,
    OutOfTime(Sequel),
    Stuck(Sequel),
    RequestsFailed,
    Recovered,
    /// The index of the script's first fault or of one that has missed, and the warning about it.
    NotAttacked(usize, String),
    /// All faults came after the work was done.
    TooLate,
    /// The property that theory does not guarantee; without one, the bound is exceeded.
    Unguaranteed(Option<&'static Property>),
    /// The property that is violated without the faults of nodes that have affected no message.
    Excused(&'static Property),
    /// Nothing shows that the run went well: the property that would, and why it went unchecked.
    Unchecked(Option<(&'static Property, String)>),
    Tolerated,
    Normal,
}

impl Finding {
    /// Returns the index of the violated property that the finding is about, which may be
    /// `progress`.
    pub(crate) fn property(&self, run: &Record) -> Option<usize> {
        let name = match self {
            Self::Violated(property) => property.name,
            _ => PROGRESS.name,
        };
        run.properties
            .iter()
            .position(|property| property.promise.name == name && !property.holds())
    }

    pub(crate) const fn kind(&self) -> OutcomeKind {
        match self {
            Self::Violated(..) => OutcomeKind::Violated,
            Self::NoQuorum => OutcomeKind::NoQuorum,
            Self::TimeoutTooShort => OutcomeKind::TimeoutTooShort,
            Self::OutOfTime(_) => OutcomeKind::OutOfTime,
            Self::Stuck(_) => OutcomeKind::Stuck,
            Self::RequestsFailed => OutcomeKind::RequestsFailed,
            Self::Recovered => OutcomeKind::Recovered,
            Self::NotAttacked(..) | Self::TooLate => OutcomeKind::NotAttacked,
            Self::Unguaranteed(_) | Self::Excused(_) | Self::Unchecked(_) => {
                OutcomeKind::Unguaranteed
            }
            Self::Tolerated => OutcomeKind::Tolerated,
            Self::Normal => OutcomeKind::Normal,
        }
    }
}

/// Measures an ended run, and returns its record and its finding.
pub(crate) async fn diagnose(
    world: &dyn World,
    explainer: &Explainer,
    trials: &Trials,
) -> (Record, Finding) {
    let mut run = Record::of(world, explainer);
    // Read the history first, so that longer replays cannot use up its budget.
    run.add_history(world, explainer, trials).await;
    let sequel = if run.is_unfinished {
        Some(sequel(world, trials).await)
    } else {
        None
    };
    // Where the votes of traitors complete the quorum, something else is wrong.
    if run.lacks_quorum()
        && !run.has_votes
        && sequel.is_some_and(|sequel| sequel.is_stuck() || sequel == Sequel::Unknown)
    {
        return (run, Finding::NoQuorum);
    }
    if sequel.is_none() && run.requests.asked > 0 {
        forget_unfelt(world, &mut run.voters).await;
    }
    // Longer timeouts would also outlast an outage.
    let has_recovered = sequel.is_none() && !run.voters.outages.is_empty();
    if !has_recovered && are_timeouts_to_blame(world, explainer, &run, sequel, trials).await {
        return (run, Finding::TimeoutTooShort);
    }
    // The remaining explanations are tested from the worst to the best.
    let finding = match sequel {
        Some(sequel) if sequel.is_stuck() || run.setup.spec.is_programmable() => {
            Finding::Stuck(sequel)
        }
        _ if run.requests.failed > 0 => Finding::RequestsFailed,
        Some(sequel) => Finding::OutOfTime(sequel),
        None if has_recovered => Finding::Recovered,
        None => match excused(world, explainer, &run).await {
            Some(property) => Finding::Excused(property),
            None => match finished(world, explainer, &run, trials).await {
                good @ (Finding::Tolerated | Finding::Normal) if !explainer.is_consensus => {
                    unchecked(world, &run).await.unwrap_or(good)
                }
                other => other,
            },
        },
    };
    (run, finding)
}

/// Returns the most severe property that is violated once the idle traitors and silences are
/// removed, provided that the traffic stays the same.
///
/// Checkers bind only correct nodes, so such faults can hide a violation.
async fn excused(
    world: &dyn World,
    explainer: &Explainer,
    run: &Record,
) -> Option<&'static Property> {
    let idle = factors::actions(run.idle_node_faults().map(|(_, fault)| fault));
    if idle.is_empty() {
        return None;
    }
    let scenario = factors::lacking(world.scenario(), &idle)?;
    let replayed_world = Trials::of(world).run(&scenario).await?;
    // An idle two-faced node still decides how the others split their audience.
    let [run_stats, replay_stats] = [world.stats(), replayed_world.stats()];
    if run_stats.sent != replay_stats.sent || run_stats.delivered != replay_stats.delivered {
        return None;
    }
    // Keep the properties that only the replay violates.
    let replay = Record::of(&*replayed_world, explainer);
    let mut hidden_violations = replay.broken();
    hidden_violations.retain(|name| !run.broken().contains(name));
    let properties = replay.properties.iter().map(|status| status.promise);
    properties
        .filter(|property| hidden_violations.contains(&property.name))
        .max_by_key(|property| property.severity)
}

async fn baseline(world: &dyn World) -> Option<Box<dyn World>> {
    Trials::of(world).run(&world.scenario().baseline()).await
}

/// Removes the outages that have delayed no request. If even the longest outage has delayed none,
/// all are removed.
async fn forget_unfelt(world: &dyn World, voters: &mut Voters) {
    if voters.outages.is_empty() && voters.holdup.is_none() {
        return;
    }
    let Some(without_faults) = baseline(world).await else {
        return;
    };
    let is_felt = |outage: &Outage| !is_unfelt(world, &*without_faults, outage.to);
    let longest = (voters.outages.iter().rev()).max_by_key(|outage| outage.length());
    let is_longest_felt = longest.is_some_and(is_felt);
    (voters.outages).retain(|outage| is_longest_felt && is_felt(outage));
    voters.holdup.take_if(|holdup| !is_felt(holdup));
}

/// Returns whether each request that was open at `at` took no longer than it does in the `calm` run
/// without faults.
fn is_unfelt(world: &dyn World, calm: &dyn World, at: Time) -> bool {
    let latency = |request: &RequestRecord| Some(request.response?.0.since(request.at).0);
    let mut open_requests = issued_requests(world)
        .filter(|request| request.at <= at && request.response.is_none_or(|end| end.0 >= at));
    open_requests.all(|request| {
        let mut usual = calm.event_log().requests[request.op.client.index()].iter();
        let usual = usual.find(|other| other.op.number == request.op.number);
        latency(request)
            .zip(usual.and_then(latency))
            .is_some_and(|(actual, usual)| !exceeds(actual, usual))
    })
}

/// Returns `Unchecked` if no responses show that the work was done, and the property that would
/// show it was not checked.
///
/// That property is either one that a program's workload asks for, or a property of the final state
/// that is checked in a run without faults.
async fn unchecked(world: &dyn World, run: &Record) -> Option<Finding> {
    // A check that waits for all messages never comes while a fault holds one back.
    let mut ongoing = world.ongoing_faults().into_iter();
    let is_held =
        ongoing.any(|(_, action)| action.fault.name == names::PAUSE || action.args.flag("hold"));
    let system_properties = run.properties.iter().take(run.setup.spec.properties.len());
    let mut unchecked_properties = system_properties.enumerate().filter(|(_, status)| {
        run.requests.asked == 0
            && !status.checked
            && (is_held || status.promise.name != PROGRESS.name)
    });
    let (index, status) = if run.setup.spec.is_programmable() {
        // A high latency prevents a check, but the workload still asks for it.
        let without_latency = Scenario {
            latency: Latency::Constant(Span::ZERO),
            ..run.setup.clone()
        };
        unchecked_properties
            .find(|candidate| programmable::applies(&without_latency, candidate.1.promise))?
    } else {
        let is_due = |status: &PropertyStatus| is_held || status.promise.is_state_based();
        let mut unchecked_properties = unchecked_properties
            .filter(|(_, status)| is_due(status))
            .peekable();
        // Give up unless such a property exists and a fault has acted.
        unchecked_properties.peek().and(run.acted().next())?;
        // Settings may switch the check off, as they do with a protocol's periodic repair.
        let baseline_run = baseline(world).await?;
        let default_run = Trials::of_one_run()
            .run(&Scenario::of(run.setup.spec))
            .await?;
        let has_failure = run.acted().any(|fault| fault.action.is_failure());
        unchecked_properties.find(|(index, _)| {
            baseline_run.properties()[*index].checked
                || has_failure && default_run.properties()[*index].checked
        })?
    };
    let why = verdicts(world)[index].status.reason()?.into();
    Some(Finding::Unchecked(Some((status.promise, why))))
}

/// Returns the finding for a run that has done its work without trouble.
async fn finished(
    world: &dyn World,
    explainer: &Explainer,
    run: &Record,
    trials: &Trials,
) -> Finding {
    // If no fault has acted, the run either has a fault without effect, or has no faults.
    let Some(first_fault) = run
        .acted()
        .find(|begun| begun.action.fault.family != Family::Control)
    else {
        let mut script = world.scenario().script.iter();
        let idle_fault = script.position(|action| action.fault.family != Family::Control);
        let idle_fault = idle_fault.and_then(|index| {
            Some(Finding::NotAttacked(
                index,
                no_effect::warning(world, index as u32)?,
            ))
        });
        return idle_fault
            .or_else(|| unguaranteed(run, explainer, false))
            .unwrap_or(Finding::Normal);
    };
    // A fault that comes after all the work has tested nothing.
    if run.leaders.failover.is_none()
        && (explainer.is_consensus || work::termination(world).is_some())
        && is_done_before(world, explainer, first_fault.action.at, trials).await
    {
        return Finding::TooLate;
    }
    let has_evidence =
        run.requests.answered > 0 || run.properties.iter().any(|property| property.checked);
    let objection = unguaranteed(run, explainer, true).or_else(|| missed(world));
    objection.unwrap_or(if has_evidence && !run.voters.is_partial {
        Finding::Tolerated
    } else {
        Finding::Unchecked(None)
    })
}

/// Returns `NotAttacked` if a fault that must act has found no node, so that the run is not the
/// intended one.
fn missed(world: &dyn World) -> Option<Finding> {
    let scenario = world.scenario();
    (0..).zip(&scenario.script).find_map(|(index, action)| {
        let is_fault = action.is_failure() && action.fault.name != names::RESTART;
        let has_missed = !action.is_resolved()
            || action.at > scenario.until
            || world.event_log().no_effect.contains_key(&index);
        let is_miss = action.must_act && is_fault && has_missed && !action.is_postponed();
        let warning = is_miss.then(|| no_effect::warning(world, index))??;
        Some(Finding::NotAttacked(index as usize, warning))
    })
}

/// Returns whether all work is done before `at`.
async fn is_done_before(
    world: &dyn World,
    explainer: &Explainer,
    at: Time,
    trials: &Trials,
) -> bool {
    // Rule out the cases that need no replay, such as work that arrives or is answered later.
    let mut later = world
        .scenario()
        .script
        .iter()
        .filter(|action| action.at >= at);
    let has_input = later.any(FaultInjection::is_in_baseline);
    if at == Time::ZERO || has_input || work::requests(world).last_response >= Some(at) {
        return false;
    }
    let mut scenario = world.scenario().clone();
    let end = Time(at.0 - 1);
    // Termination is judged only when a run ends.
    if work::termination(world).is_some() {
        scenario.until = end;
    }
    // Replay up to just before `at`, and check that the result is already the final one.
    let past = trials.run_until(&scenario, end, &|_| false).await;
    past.is_some_and(|replay| {
        !work::is_unfinished(&*replay, explainer)
            && work::termination(&*replay).is_none_or(PropertyStatus::is_satisfied)
            && (explainer.achieved)(&*replay) == (explainer.achieved)(world)
    })
}

/// Returns `Unguaranteed` if theory does not guarantee the system's most severe property, or if the
/// system's bound is exceeded.
///
/// A property that not even the default scenario guarantees ranks last, and counts only after a
/// fault.
fn unguaranteed(run: &Record, explainer: &Explainer, has_faults: bool) -> Option<Finding> {
    let spec = run.setup.spec;
    let default_assumptions = FaultAssumptions::with_byzantine(&Scenario::of(spec), 0);
    let system_properties = run.properties.iter().take(spec.properties.len()).rev();
    let checked = system_properties
        .filter(|property| property.holds() && (property.checked || explainer.is_consensus));
    let ranked = checked.map(|status| {
        (
            default_assumptions
                .guarantee(status.promise)
                .is_guaranteed(),
            status.promise,
        )
    });
    let (is_guaranteed_by_default, gravest) =
        ranked.max_by_key(|(is_guaranteed_by_default, property)| {
            (*is_guaranteed_by_default, property.severity)
        })?;
    let lacks_guarantee = (is_guaranteed_by_default || has_faults)
        && !run.assumptions.guarantee(gravest).is_guaranteed();
    (lacks_guarantee || run.exceeded_bound().is_some())
        .then_some(Finding::Unguaranteed(lacks_guarantee.then_some(gravest)))
}
