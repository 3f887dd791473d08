//! The deciding event of a run: the instant at which its outcome can be seen.

use super::causes::violates;
use super::explainer::Explainer;
use super::factors::{Cause, faults, without};
use super::replay::{replay, until};
use super::trials::Trials;
use super::{
    Outcome, OutcomeKind, explainer, joined, violation, violations, without_violation, work,
};
use crate::base::time::{Span, Time};
use crate::check::property::{Property, Witness};
use crate::fault::Family;
use crate::scenario::Scenario;
use crate::t;
use crate::trace::{Event, EventKind};
use crate::world::{World, issued_requests};

/// The events that a run, and the one without the last action, may take together.
const BUDGET: u64 = 1_000_000;
/// A reaction is over once none of its rules has applied for this many message delays.
const QUIET_DELAYS: u64 = 4;

/// The deciding event of a run, and the outcome that it shows. With `action`, it is the event that
/// this entry of the script leads to. `None` if the run is too long, or if consensus was violated
/// before that action.
pub async fn deciding_event(scenario: &Scenario, action: Option<usize>) -> Option<(Time, Outcome)> {
    let trials = Trials::with_budget(BUDGET);
    let (world, explainer) = (&*trials.run(scenario).await?, explainer(scenario));
    let added = Vec::from_iter(action.map(Cause::Action));
    let since = added
        .first()
        .and_then(|it| it.action(scenario))
        .map_or(Time::ZERO, |it| it.at);
    // What the run violates without the action is not its doing.
    let before =
        match without(scenario, &added).filter(|_| action.is_some() && !explainer.is_consensus) {
            Some(earlier) => Some(trials.run(&earlier).await?),
            None => None,
        };
    let is_old = |(property, witness): &(&Property, &Witness)| {
        witness.at < since || before.as_ref().is_some_and(|it| violates(&**it, property))
    };
    let old = violations(world)
        .filter(is_old)
        .max_by_key(|(property, _)| property.gravity);
    if old.is_some() && explainer.is_consensus {
        return None;
    }
    let new = violations(world).filter(|it| !is_old(it));
    if let Some(gravest) = new.max_by_key(|(property, _)| property.gravity) {
        let outcome = violation::explain(world, explainer, gravest).await;
        return Some((gravest.1.at, outcome));
    }
    let mut outcome = without_violation(world, explainer).await?;
    if let Some((property, _)) = old {
        let title = scenario.spec.property_title(property.name);
        let also = t!("“{title}” is violated with or without this action.", title);
        outcome.reason.cause = joined(&[&outcome.reason.cause, &also]);
    }
    let changes = if added.is_empty() {
        faults(scenario).concat()
    } else {
        added
    };
    let at = instant(world, explainer, &outcome, (changes, since)).await;
    Some((at.unwrap_or(world.now()), outcome))
}

/// When an outcome other than a violation shows, after the actions `changes`; `None` if it does only
/// at the end.
async fn instant(
    world: &dyn World,
    explainer: &Explainer,
    outcome: &Outcome,
    (mut changes, since): (Vec<Cause>, Time),
) -> Option<Time> {
    let scenario = world.scenario();
    let starts = changes
        .iter()
        .filter_map(|it| Some(it.action(scenario)?.at));
    let from = starts.max().unwrap_or(since);
    // A traitor's first move is no reaction of the system.
    changes.retain(|it| {
        it.action(scenario)
            .is_some_and(|it| it.fault.family != Family::Byzantine)
    });
    // The first response from an instant on, to a request that was issued from another on.
    let served = |issued: Time, answered: Time| {
        let requests = issued_requests(world).filter(|it| it.at >= issued);
        let responses = requests.filter_map(|it| Some(it.answered?.0));
        responses.filter(|at| *at >= answered).min()
    };
    match (outcome.kind, outcome.reason.at.filter(|at| *at >= since)) {
        (OutcomeKind::TimeoutTooShort, Some(timeout)) => Some(timeout),
        (OutcomeKind::RequestsFailed, _) => work::failures(world).filter(|at| *at >= since).min(),
        (kind, _) if kind < OutcomeKind::RequestsFailed => {
            first_timeout(
                world,
                work::last_response(world).map_or(from, |at| at.max(from)),
            )
            .await
        }
        (_, Some(turn)) => served(Time::ZERO, turn),
        _ if explainer.is_consensus => served(from, from),
        _ if changes.is_empty() || scenario.spec.is_programmable() => None,
        _ => (end_of_reaction(world, &changes, since).await).or_else(|| served(from, from)),
    }
}

/// When a timer that signals trouble first expires at a correct node, from an instant on.
async fn first_timeout(world: &dyn World, from: Time) -> Option<Time> {
    let (alarms, mut found) = (world.scenario().spec.alarms, None);
    replay(world, &mut |past, events| {
        let expires = |it: &&Event| {
            matches!(it.what, EventKind::TimerFired { timer } if alarms.contains(&timer))
                && it.at >= from
                && past.node_status(it.node).honest
        };
        found = events.iter().find(expires).map(|it| it.at);
        until(found.is_some())
    })
    .await;
    found
}

/// The end of the first series of notable rules that the run applies only because of `faults`.
async fn end_of_reaction(world: &dyn World, faults: &[Cause], since: Time) -> Option<Time> {
    let scenario = world.scenario();
    let calm = Trials::of(world).run(&without(scenario, faults)?).await?;
    let notable = |event: &Event| match event.what {
        EventKind::Because(rule, _) if rule.news && event.at >= since => Some(rule.name),
        _ => None,
    };
    let mut usual = Vec::new();
    replay(&*calm, &mut |_, events| {
        for rule in events.iter().filter_map(notable) {
            usual.extend(Some(rule).filter(|it| !usual.contains(it)));
        }
        until(false)
    })
    .await;
    let delay = scenario.latency.upper_bound().unwrap_or(Span::from_ms(100));
    let mut last = None::<Time>;
    replay(world, &mut |past, events| {
        if last.is_some_and(|at| past.now().since(at) > delay.times(QUIET_DELAYS)) {
            return until(true);
        }
        if events
            .iter()
            .filter_map(notable)
            .any(|it| !usual.contains(&it))
        {
            last = Some(past.now());
        }
        until(false)
    })
    .await;
    last
}
