//! Finds the deciding event of a run: the instant at which its outcome can be seen.
//!
//! Playback *rests* there, which means that it pauses by itself and shows the outcome. For a
//! violation, the instant is normally that of the witness. Otherwise it depends on the kind of
//! outcome: for example, the first failed request, or the first response after a change of leader.
//!
//! The outcome is worded for that instant, so that faults which are still to come do not decide it.

mod reaction;

use super::compare::Evidence;
use super::compare::diagnosis::Finding;
use super::compare::factors::{Cause, actions, without};
use super::measure::violated_at;
use super::story::{Beat, BeatRole, Story};
use super::word::{self, Dated};
use super::{Grade, Outcome, OutcomeKind, explain_at, explainer, subject};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::{ActionKind, Family, FaultInjection};
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, issued_requests};

/// The maximum number of events, in total, for a run and its replays without the last action or
/// without later faults.
const BUDGET: u64 = 1_000_000;

/// Returns the time of a run's deciding event, and the outcome that the event shows.
///
/// If `action` is the index of a script action, the event is the one to which that action leads. If
/// one of the run's `stories` covers the event, the time is that of the story's last beat.
///
/// Returns `None` if the run is too long, or if consensus was already violated before the action.
pub async fn deciding_event(
    scenario: &Scenario,
    action: Option<usize>,
    stories: &[Story],
) -> Option<(Time, Outcome)> {
    let trials = Trials::with_budget(BUDGET);
    let world = &*trials.run(scenario).await?;
    let explainer = explainer(scenario);
    let added = Vec::from_iter(action.map(Cause::Action));
    let since = added
        .first()
        .and_then(|cause| cause.action(scenario))
        .map_or(Time::ZERO, |action| action.at);
    // The action is not to blame for what the run violates without it.
    let without_action =
        match without(scenario, &added).filter(|_| action.is_some() && !explainer.is_consensus) {
            Some(earlier) => Some(trials.run(&earlier).await?),
            None => None,
        };
    let is_old = |FirstViolation {
                      property, witness, ..
                  }: &FirstViolation<'_>| {
        witness.at < since
            || without_action
                .as_ref()
                .is_some_and(|replay| violated_at(replay.properties(), property).is_some())
    };
    let subject = subject::main_violation(world).await;
    let old_violation = subject.filter(is_old);
    if old_violation.is_some() && explainer.is_consensus {
        return None;
    }
    let new = || {
        FirstViolation::gravest(world.properties(), &|violation| {
            violation.may_lead(scenario) && !is_old(violation)
        })
    };
    // Beside a fault, a stale read is incidental, unless the visitor's own write has just caused it.
    let is_input = |action: &FaultInjection| action.kind() == ActionKind::Input;
    let adds_work = without_action.is_some()
        && action
            .and_then(|index| scenario.script.get(index))
            .is_some_and(is_input);
    let is_subject = old_violation.is_none() && (subject.is_some() || !adds_work);
    if let Some(gravest) = if is_subject { subject } else { new() } {
        let outcome = word::outcome(&Evidence::of_violation(world, gravest).await);
        // Work that stands still for good is found out only when the run ends.
        let is_found_late = gravest.property.is_state_based() || gravest.witness.at >= world.now();
        let stall = story_of(stories, action, Time::ZERO).filter(|story| {
            story.has(BeatRole::NoRecovery) && is_found_late && stories.last() == Some(story)
        });
        return Some((
            stall
                .map_or(gravest.witness.at, Story::end)
                .min(gravest.witness.at),
            outcome,
        ));
    }
    // There is no new violation, so the end of the run decides the outcome.
    let mut evidence = Evidence::of_end(world).await;
    let mut at = rest(world, &evidence, action, stories).await;
    // A fault or a repair that is still to come must not decide the verdict at this instant.
    let without_later_faults = scenario.without_faults_after(at);
    let has_future = action.is_some() && without_later_faults != *scenario;
    if has_future {
        evidence = Evidence::of_end(&*trials.run(&without_later_faults).await?).await;
    }
    // A story may end well before the first request fails, which the verdict tells.
    let failure = evidence.run.requests.first_failure.filter(|failure| {
        evidence.finding.kind() == OutcomeKind::RequestsFailed
            && (!has_future || scenario.without_faults_after(*failure) == without_later_faults)
    });
    at = at.max(failure.unwrap_or_default());
    // Drop the events that came before the action, and a holdup that is not over by this instant.
    evidence
        .run
        .leaders
        .failover
        .take_if(|failover| failover.at < since);
    (evidence.run.leaders.disturbance).take_if(|disturbance| disturbance.at < since);
    (evidence.run.voters.holdup).take_if(|holdup| holdup.to < since || holdup.to > at);
    Some((at, outcome_at(evidence, at, has_future, old_violation)))
}

/// Like [`deciding_event`], but for a run that is told as a whole, so the time is that of the last
/// event. Only a violation that costs no request is placed earlier, since the end of the run would
/// not show it.
pub async fn concluding_event(
    scenario: &Scenario,
    action: Option<usize>,
    stories: &[Story],
) -> Option<(Time, Outcome)> {
    let trials = Trials::with_budget(BUDGET);
    let world = &*trials.run(scenario).await?;
    let requests = Requests::of(world);
    if requests.answered == requests.asked
        && FirstViolation::leading(world).is_some()
        && let Some((at, outcome)) = deciding_event(scenario, action, stories).await
        && outcome.kind == OutcomeKind::Violated
    {
        return Some((at, outcome));
    }
    // Playback ends with the last event, which may be long before the time limit.
    let mut last_event_at = Time::ZERO;
    replay(world, &mut |_, events| {
        last_event_at = events.last().map_or(last_event_at, |event| event.at);
        until(false)
    })
    .await;
    Some((last_event_at, explain_at(scenario, Time::NEVER).await?))
}

/// Returns the outcome of a whole run, and the instant by which its first sentence is true. Unless
/// the outcome is a violation, the last fault and its story are over by then.
pub(crate) async fn conclusion(world: &dyn World, stories: &[Story]) -> Option<(Time, Outcome)> {
    if let Some(violation) = subject::main_violation(world).await {
        let evidence = Evidence::of_violation(world, violation).await;
        return Some((violation.witness.at, word::outcome(&evidence)));
    }
    world.ended().then_some(())?;
    let evidence = Evidence::of_end(world).await;
    let outcome = word::outcome(&evidence);
    let run = &evidence.run;
    let outcome_time = match outcome.dated {
        Dated::Turn if Trials::of(world).afford(world) => {
            Some(rest(world, &evidence, None, stories).await)
        }
        Dated::Turn | Dated::Work => issued_requests(world).filter_map(RequestRecord::end).max(),
        Dated::End => None,
    };
    // The instant must not come before anything that the ending may mention.
    let milestones = [
        run.acted().map(|fault| fault.action.at).max(),
        stories.last().map(Story::end),
        run.leaders.changes.last().map(|change| change.at),
        run.voters.last_outage().map(|outage| outage.to),
        run.voters.holdup.as_ref().map(|holdup| holdup.to),
        evidence.seen.violation.map(|violation| violation.at),
    ];
    let at = milestones
        .into_iter()
        .flatten()
        .fold(outcome_time.unwrap_or(world.now()), Time::max);
    Some((at, outcome))
}

/// Returns the instant at which playback pauses in a run without a new violation.
async fn rest(
    world: &dyn World,
    evidence: &Evidence,
    action: Option<usize>,
    stories: &[Story],
) -> Time {
    let added = action.and_then(|index| world.scenario().script.get(index));
    let since = added.map_or(Time::ZERO, |action| action.at);
    let changes = match action {
        Some(index) => vec![Cause::Action(index)],
        None => actions(evidence.run.acted()),
    };
    let at = instant(world, evidence, changes, since)
        .await
        .unwrap_or(world.now());
    let mut at = story_of(stories, action, at).map_or(at, Story::end);
    // Faults that hold from the start only set the scene, and any later request may show their effect.
    let only_sets_scene = evidence
        .run
        .acted()
        .all(|fault| fault.action.at == Time::ZERO && fault.action.fault.has_duration);
    if only_sets_scene
        && action.is_none()
        && !evidence.explainer.is_consensus
        && !evidence.finding.kind().is_failure()
    {
        at = at.max(evidence.run.requests.last_response.unwrap_or_default());
    }
    at
}

/// Words the outcome of a whole run for the instant `at`.
///
/// `has_future` says whether faults after that instant were left out of the evidence. `old` is a
/// violation that the last action has not caused.
fn outcome_at(
    mut evidence: Evidence,
    at: Time,
    has_future: bool,
    old: Option<FirstViolation<'_>>,
) -> Outcome {
    evidence.seen.given_up.take_if(|_| old.is_some());
    // The stage counts only up to that instant.
    evidence.seen.is_ahead = evidence.run.requests.last_response > Some(at);
    if (evidence.run.leaders.changes.last()).is_some_and(|change| change.at > at) {
        evidence.run.leaders.changes.clear();
    }
    evidence.seen.has_later_faults = has_future;
    evidence.seen.old_violation = old.map(|old| old.property);
    let mut outcome = word::outcome(&evidence);
    if let Some(old) = old.filter(|old| old.witness.at <= at && !outcome.kind.is_failure()) {
        outcome.property = Some(old.index);
        outcome.grade = Grade::Violated;
        outcome.title = word::violation(&evidence, old.property);
    }
    outcome
}

/// Returns the story that begins with `action`, or else the story that is under way at `at`. If a
/// later fault cuts that story short, returns the story that brings the ending.
fn story_of(stories: &[Story], action: Option<usize>, at: Time) -> Option<&Story> {
    let first_index = match action {
        Some(index) => {
            // A fault that was just ended has two stories, and that of its repair is the news.
            stories
                .iter()
                .rposition(|story| story.actions.contains(&index))
        }
        None => stories.iter().rposition(|story| story.start() <= at),
    }?;
    let story = stories[first_index..]
        .iter()
        .find(|story| story.ending.is_some())?;
    // A traitor's attack is told by the phases, unless it has led to a timeout by then, or leaves
    // deceived nodes behind.
    let has_timeout = |beat: &Beat| beat.part == BeatRole::Detection && beat.during.start <= at;
    let needs_story = !story.is_attack || story.has_dissent || story.beats.iter().any(has_timeout);
    (needs_story && (action.is_some() || at <= story.end())).then_some(story)
}

/// Returns when an outcome other than a violation becomes visible after the actions `changes`, or
/// `None` if it shows only at the end of the run.
async fn instant(
    world: &dyn World,
    Evidence {
        run,
        finding,
        explainer,
        seen,
        ..
    }: &Evidence,
    mut changes: Vec<Cause>,
    since: Time,
) -> Option<Time> {
    let scenario = world.scenario();
    let starts = changes
        .iter()
        .filter_map(|change| Some(change.action(scenario)?.at));
    let last_change_at = starts.max().unwrap_or(since);
    // A traitor's first move is no reaction of the system.
    changes.retain(|change| {
        change
            .action(scenario)
            .is_some_and(|action| action.fault.family != Family::Byzantine)
    });
    // Finds the first response at or after `answered` to a request that was issued at or after
    // `issued`.
    let served = |issued: Time, answered: Time| {
        let requests = issued_requests(world).filter(|request| request.at >= issued);
        let responses = requests.filter_map(|request| Some(request.response?.0));
        responses.filter(|at| *at >= answered).min()
    };
    let holdup_end = run.voters.holdup.as_ref().map(|holdup| holdup.to);
    // The time of the turning point that the reason describes.
    let turning_point = match finding {
        Finding::TimeoutTooShort => run
            .leaders
            .first_needless
            .as_ref()
            .map(|suspicion| suspicion.timer.1),
        Finding::Recovered => run.voters.last_outage().map(|outage| outage.to),
        _ if holdup_end.is_some() => holdup_end,
        _ if seen.own.is_some() => None,
        _ => (run.leaders.failover.map(|failover| failover.at))
            .or(run.leaders.disturbance.map(|disturbance| disturbance.at)),
    };
    let failures = issued_requests(world).filter_map(|request| Some(request.failed?.0));
    match (finding.kind(), turning_point.filter(|at| *at >= since)) {
        (OutcomeKind::TimeoutTooShort, Some(timeout)) => Some(timeout),
        (OutcomeKind::RequestsFailed, _) => failures.filter(|at| *at >= since).min(),
        (kind, _) if kind < OutcomeKind::RequestsFailed => {
            first_timeout(
                world,
                run.requests
                    .last_response
                    .map_or(last_change_at, |at| at.max(last_change_at)),
            )
            .await
        }
        (_, Some(turning_point)) => served(Time::ZERO, turning_point),
        _ if explainer.is_consensus => {
            // The reason tells of the defence against an attack, which a later fault is no part of.
            let first_response =
                served(since, since).filter(|at| *at < last_change_at && seen.own.is_some());
            match first_response {
                Some(at) if is_attacked_by(world, at).await => first_response,
                _ => served(last_change_at, last_change_at),
            }
        }
        _ if changes.is_empty() || scenario.spec.is_programmable() => None,
        _ => reaction::end(world, &changes, since)
            .await
            .or_else(|| served(last_change_at, last_change_at)),
    }
}

/// Returns whether a traitor has deviated from the protocol by `at`.
async fn is_attacked_by(world: &dyn World, at: Time) -> bool {
    let mut is_attacked = false;
    replay(world, &mut |past, _| {
        let is_there = past.now() >= at;
        is_attacked = is_there
            && (past.begun_actions().iter())
                .any(|begun| begun.has_acted && begun.action.fault.family == Family::Byzantine);
        until(is_there)
    })
    .await;
    is_attacked
}

/// Returns the first time, at or after `from`, at which a timeout that signals trouble expires at a
/// correct node.
async fn first_timeout(world: &dyn World, from: Time) -> Option<Time> {
    let alarms = world.scenario().spec.timeouts;
    let mut expired_at = None;
    replay(world, &mut |past, events| {
        let expires = |event: &&Event| {
            matches!(event.kind, EventKind::TimerFired { timer } if alarms.contains(&timer))
                && event.at >= from
                && past.node_status(event.node).honest
        };
        expired_at = events.iter().find(expires).map(|event| event.at);
        until(expired_at.is_some())
    })
    .await;
    expired_at
}
