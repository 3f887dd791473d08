//! Drafts the ending of a run that has violated a property, stalled or lost requests.
//!
//! Each kind of finding has its own function, which chooses the result sentence, the picture and
//! the notes.

use super::contrasts::{causes, fails_anyway, replay};
use super::figures::{late_messages, stall_figure};
use super::{
    CauseSentence, Dated, Draft, broken_assumption, broken_client, fields, held, limit,
    needs_traitor, outage_fields, results, roll_fields, settings, since_start, violation_sentence,
};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::compare::sequel::Sequel;
use crate::outcome::figure::{Figure, Presence};
use crate::outcome::measure::Record;
use crate::outcome::measure::leaders::Suspicion;
use quorumscope_engine::check::assumptions::FaultEffect;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;

/// Drafts the ending for the evidence's finding. Returns `None` if nothing went wrong.
pub(super) fn draft(evidence: &Evidence) -> Option<Draft> {
    match evidence.finding {
        Finding::Violated(property) => violated(evidence, property),
        Finding::NoQuorum => no_quorum(evidence),
        Finding::TimeoutTooShort => Some(match &evidence.run.leaders.first_needless {
            Some(suspicion) => needless_changes(evidence, suspicion),
            None => timeouts_too_short(evidence),
        }),
        Finding::OutOfTime(_) if evidence.seen.is_staged => Some(staged(evidence)),
        Finding::OutOfTime(sequel) | Finding::Stuck(sequel) => Some(unfinished(evidence, sequel)),
        Finding::RequestsFailed => requests_failed(evidence),
        Finding::Recovered => recovered(evidence),
        _ => None,
    }
}

/// Adds the causes that are a mismatch of two numbers: a timeout below the round trip, and a load
/// above the capacity. Returns whether any was added.
fn add_mismatches(draft: &mut Draft, evidence: &Evidence) -> bool {
    let Evidence { run, seen, .. } = evidence;
    let timeout = seen.short_timeout.and_then(|(round_trip, name)| {
        let path = format!("settings.{name}");
        Some(t!(
            "A round trip can take {time}, but the setting “{title}” is only {some}.",
            time = duration(round_trip),
            title = settings::title(&run.setup, &path),
            some = settings::value(run, &path)?
        ))
    });
    // If a light load fails too, the load is told only beside the timeout that explains this.
    let overload = run.overload().filter(|_| {
        (seen.failing_baseline.is_some() || run.is_calm())
            && (!seen.fails_under_light_load || timeout.is_some())
    });
    let has_mismatch = timeout.is_some() || overload.is_some();
    draft.causes.extend(timeout.map(CauseSentence::timeless));
    if let Some(bound) = overload {
        let sentence = t!("The load exceeded the capacity.").into();
        draft.causes.push(CauseSentence::timeless(sentence));
        draft.add([bound.description.clone()]);
    }
    has_mismatch
}

/// Drafts the ending of a run that violates `property`.
fn violated(evidence: &Evidence, property: &Property) -> Option<Draft> {
    let Evidence { run, seen, .. } = evidence;
    let result = violation_sentence(run, seen.violation?);
    let mut draft = Draft::new(result, causes(evidence), Dated::Turn);
    let reason = seen.own.as_ref();
    draft.witness = reason
        .map(|reason| reason.fact.clone())
        .or(seen.witness.clone());
    draft.figure = reason.and_then(|reason| reason.figure.clone());
    let unexpected = if run.setup.spec.is_programmable() {
        t!("A correct program keeps this property in this run.")
    } else {
        t!("Theory guarantees this property here, so this should not have happened.")
    };
    // A bystander may break another assumption than the fault or the setting that is to blame.
    let alone = (evidence.contrasts.iter()).find_map(|contrast| contrast.alone.as_ref());
    let why = (reason.map(|reason| reason.cause.clone()))
        .filter(|cause| !cause.is_empty())
        .or_else(|| broken_assumption(alone.or(seen.failing_baseline.as_ref())?, property))
        .or_else(|| broken_assumption(run, property))
        .unwrap_or_else(|| unexpected.into());
    draft.add([why]);
    draft.add(replay(evidence));
    draft.add(fails_anyway(evidence));
    Some(draft)
}

/// Drafts the ending of a run in which requests failed or got only a fallback response.
fn requests_failed(evidence: &Evidence) -> Option<Draft> {
    let Evidence { run, seen, .. } = evidence;
    let requests = &run.requests;
    let without_response = requests.failed - requests.degraded;
    let asked = requests.sent();
    let time = since_start(requests.first_failure?);
    let degraded = requests.degraded;
    let result = if without_response == 0 {
        t!(
            "{count} of {asked:# request|# requests} got only a fallback response, starting at {time}.",
            count = degraded,
            asked,
            time
        )
    } else {
        t!(
            "{count} of {asked:# request|# requests} failed, {count:at|starting at} {time}.",
            count = without_response,
            asked,
            time
        )
    };
    let dated = if requests.open() > 0 {
        Dated::End
    } else {
        Dated::Work
    };
    let mut draft = Draft::new(result, causes(evidence), dated);
    if !add_mismatches(&mut draft, evidence) {
        draft.add(seen.awaited.clone());
    }
    draft.add((without_response > 0 && degraded > 0).then(|| {
        t!(
            "{more:One other request|# other requests} got only a fallback response.",
            more = degraded
        )
    }));
    // The time limit cuts any steady load off in the middle of some requests.
    draft.add(results::open_requests(run).filter(|_| !run.waiting.is_empty()));
    draft.add(replay(evidence));
    draft.add(fails_anyway(evidence));
    Some(draft)
}

/// Says what a later time limit would do for the run.
fn more_time(run: &Record, sequel: Sequel) -> String {
    let now = since_start(run.end);
    match sequel {
        Sequel::Idle => {
            t!("Nothing more can happen, because no message or timer is pending.").into()
        }
        Sequel::Finishes(limit) => t!(
            "With a time limit of {limit} instead of {now}, the run would have finished.",
            limit = since_start(limit),
            now
        ),
        Sequel::GivesUp(limit) => t!(
            "With a time limit of {limit} instead of {now}, the open requests would have failed.",
            limit = since_start(limit),
            now
        ),
        Sequel::Advances(limit) => t!(
            "A longer run of {limit} would have answered more requests, but not all.",
            limit = since_start(limit)
        ),
        Sequel::Stalls(limit) => t!(
            "Even a longer run of {limit} would not have finished.",
            limit = since_start(limit)
        ),
        Sequel::Unknown => t!("The run ended at its time limit of {now}.", now),
    }
}

/// Drafts the ending of a run that ends without a quorum.
fn no_quorum(evidence: &Evidence) -> Option<Draft> {
    let run = &evidence.run;
    let roll = run.roll.clone()?;
    let template = if run.cut_off.is_some() && roll.count(Presence::Traitor) == 0 {
        "{Asker} reaches only {count} of {n} {many}, but a quorum needs {quorum}."
    } else if run.cut_off.is_some() {
        "{Asker} reaches only {count} of {n} {many}, not counting traitors; a quorum needs {quorum}."
    } else if run.assumptions.active_byzantine == 0 {
        "Only {count} of {n} {many} {count:answers|answer}, but a quorum needs {quorum}."
    } else {
        "Only {count} of {n} {many} {count:is|are} correct and reachable, but a quorum needs {quorum}."
    };
    let fields = roll_fields(run, &roll).nodes("asker", run.cut_off.as_slice());
    let mut draft = Draft::new(say(template, &fields).text, causes(evidence), Dated::Turn);
    draft.figure = Some(Figure::Roll(roll));
    // The record lists only outages that have ended, so add the present one.
    let outages = run.voters.outages.len() + 1;
    draft.add((outages > 1).then(|| t!("This is the last of {outages} outages.", outages)));
    // The others may have gone on without the node that is cut off.
    if run.cut_off.is_some() {
        draft.add(held::failover(run));
    }
    draft.add([results::achieved(evidence)]);
    draft.add(replay(evidence));
    Some(draft)
}

/// Drafts the ending of a run that finished its work after an outage.
fn recovered(evidence: &Evidence) -> Option<Draft> {
    let run = &evidence.run;
    let outage = run.voters.last_outage()?;
    let outages = run.voters.outages.len() as u64;
    let fields = outage_fields(run, outage).number("outages", outages);
    let template = if outages > 1 {
        "The last of {outages} outages lasted from {time} to {end}."
    } else {
        "There was no quorum from {time} to {end}."
    };
    let mut draft = Draft::new(say(template, &fields).text, causes(evidence), Dated::Turn);
    draft.figure = Some(Figure::Roll(outage.roll.clone()));
    let shortage = "At worst, only {count} of {n} {many} could vote, but a quorum needs {quorum}.";
    draft.add([say(shortage, &fields).text]);
    draft.add(held::leader_change(run));
    draft.add([results::achieved(evidence)]);
    draft.add(replay(evidence));
    Some(draft)
}

/// Drafts the ending of a run that longer timeouts would finish, although no working leader was
/// replaced.
fn timeouts_too_short(evidence: &Evidence) -> Draft {
    let mut draft = Draft::new(results::achieved(evidence), causes(evidence), Dated::End);
    draft.figure = stall_figure(&evidence.run);
    let cause = t!("The timeouts were too short for the work to finish.").into();
    draft.causes.push(CauseSentence::timeless(cause));
    draft.add(evidence.seen.awaited.clone());
    draft.add(replay(evidence));
    draft
}

/// Drafts the ending of a run in which timeouts have replaced working leaders.
fn needless_changes(evidence: &Evidence, suspicion: &Suspicion) -> Draft {
    let Evidence { run, explainer, .. } = evidence;
    let (set_at, expired_at) = suspicion.timer;
    let fields = (fields(&run.setup).node("who", suspicion.node))
        .node("old", suspicion.leader)
        .number("count", run.leaders.needless)
        .text("timeout", duration(expired_at.since(set_at)));
    let result = if explainer.collects_votes {
        "A correct, reachable {leader} had to start again {count:once|# times}."
    } else {
        "A correct, reachable {leader} was replaced {count:once|# times}."
    };
    let why = if suspicion.node == suspicion.leader {
        let template =
            "{Who} gave up its own {term} after {timeout}, before enough replies had arrived.";
        explainer.collects_votes.then_some(template)
    } else if run.assumptions.may_have(FaultEffect::Loss) {
        Some(
            "{Who} gave up on {old} after {timeout}, because a late or lost message looks like a crash.",
        )
    } else {
        Some(
            "{Who} gave up on {old} after {timeout}, because a slow node looks like a crashed one.",
        )
    };
    // The count includes rounds that replace no leader, and those may go on until the end.
    let dated = if run.is_unfinished || run.leaders.needless as usize > run.leaders.deposed.len() {
        Dated::End
    } else {
        Dated::Turn
    };
    let mut draft = Draft::new(say(result, &fields).text, causes(evidence), dated);
    draft.figure = Some(Figure::Timeline(late_messages(run, suspicion)));
    draft.add(why.map(|why| say(why, &fields).text));
    draft.add([results::achieved(evidence)]);
    draft.add(replay(evidence));
    draft.add(fails_anyway(evidence));
    draft
}

/// Drafts the ending of a run that only shows one schedule, and is not meant to finish.
fn staged(evidence: &Evidence) -> Draft {
    let Evidence { run, seen, .. } = evidence;
    let kept = seen.kept.map(|property| {
        let title = run.setup.spec.property_title(property.name);
        t!("“{title}” holds in the whole run.", title)
    });
    let result = kept.unwrap_or_else(|| results::achieved(evidence));
    let mut draft = Draft::new(result, Vec::new(), Dated::End);
    draft.figure = stall_figure(run);
    let why = t!("The script sets the schedule, and no timer expires by itself.");
    draft.add([why.into(), results::achieved(evidence)]);
    draft
}

/// Drafts the ending of a run with work left, although enough nodes may vote.
fn unfinished(evidence: &Evidence, sequel: Sequel) -> Draft {
    let Evidence { run, seen, .. } = evidence;
    let is_stuck = sequel.is_stuck();
    // A run without requests has no count to give, so the checker's witness is its result.
    let result = (seen.witness.clone())
        .filter(|_| run.requests.asked == 0)
        .unwrap_or_else(|| results::unfinished(evidence, is_stuck));
    let mut draft = Draft::new(result, causes(evidence), Dated::End);
    draft.figure = stall_figure(run);
    // Give one reason for the stall. A failed client or a saturated server comes first, then a
    // mismatch of numbers, and then whatever blocks the work.
    let saturated = (seen.bottleneck.as_ref()).filter(|bottleneck| bottleneck.node.is_some());
    let saturation_sentence =
        saturated.and_then(|bottleneck| bottleneck.overload.clone().or_else(|| limit(evidence)));
    let client_sentence = (run.broken_client).map(|client| broken_client(&run.setup, client));
    if let Some(why) = client_sentence.or(saturation_sentence) {
        draft.add([why]);
    } else if !add_mismatches(&mut draft, evidence) {
        let obstacle = seen.obstacle.clone().filter(|_| is_stuck);
        let shortage = needs_traitor(run).filter(|_| obstacle.is_none());
        if shortage.is_some() && is_stuck {
            draft.figure = run.roll.clone().map(Figure::Roll);
        }
        let awaited = seen.awaited.clone().or(seen.witness.clone());
        draft.add(obstacle.or(shortage).or(awaited));
    }
    let remedy = replay(evidence);
    // Without requests, only this sentence says that work is left.
    if !is_stuck || remedy.is_none() || draft.notes.is_empty() {
        draft.add([more_time(run, sequel)]);
    }
    draft.add(remedy);
    draft.add(fails_anyway(evidence));
    draft
}
