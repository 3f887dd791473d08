//! The sentences for a run that has violated a property, stalled or lost requests.

use super::contrasts::{fails_anyway, faults, replay, sole_cause, with_causes, with_replay};
use super::figures::{late_messages, stall_figure};
use super::naming::{setting, since_start};
use super::{
    Dated, Draft, broken_assumption, broken_client, clause, fields, given_up, held, limit,
    needs_traitor, outage_fields, roll_fields,
};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::compare::sequel::Sequel;
use crate::outcome::explainer::Reason;
use crate::outcome::figure::{Figure, Presence};
use crate::outcome::measure::Record;
use crate::outcome::story::without_title;
use quorumscope_engine::check::assumptions::FaultEffect;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;

/// `None` if nothing went wrong.
pub(super) fn draft(evidence: &Evidence) -> Option<Draft> {
    let mut draft = match evidence.finding {
        Finding::Violated(property) => violated(evidence, property)?,
        Finding::NoQuorum => no_quorum(evidence)?,
        Finding::TimeoutTooShort => timeout_too_short(evidence),
        Finding::OutOfTime(_) if evidence.seen.is_staged => staged(evidence),
        Finding::OutOfTime(sequel) | Finding::Stuck(sequel) => unfinished(evidence, sequel),
        Finding::RequestsFailed => requests_failed(evidence)?,
        Finding::Recovered => recovered(evidence)?,
        _ => return None,
    };
    // Once the timeout is mended, the load would still be too much.
    let load = overload(evidence)
        .filter(|_| evidence.seen.fails_under_light_load && evidence.seen.short_timeout.is_some());
    draft
        .offers
        .extend([load, limit(evidence), given_up(evidence)]);
    Some(draft)
}

/// A lead without a picture.
const fn plain(fact: String) -> Reason {
    Reason::new(fact, String::new())
}

/// The capacity and the load, if that is too much even without faults.
fn overload(Evidence { run, seen, .. }: &Evidence) -> Option<String> {
    let bound = run.overload()?;
    (seen.failing_baseline.is_some() || run.is_calm()).then(|| bound.description.clone())
}

/// The setting that makes the run fail before any fault does: the load, or a timeout.
fn first_cause(evidence: &Evidence) -> Option<String> {
    let Evidence { run, seen, .. } = evidence;
    let short_timeout = || {
        let (trip, name) = seen.short_timeout?;
        let some = setting(run, &format!("settings.{name}"));
        Some(t!(
            "A round trip can take {time}, but {some}.",
            time = duration(trip),
            some
        ))
    };
    overload(evidence)
        .filter(|_| !seen.fails_under_light_load)
        .or_else(short_timeout)
        .or_else(|| fails_anyway(evidence))
}

fn violated(evidence: &Evidence, property: &Property) -> Option<Draft> {
    let Evidence { run, seen, .. } = evidence;
    let lead = seen.own.clone().unwrap_or(plain(seen.witness.clone()?));
    let unexpected = match run.setup.spec.is_programmable() {
        true => t!("A correct program keeps this property in this run."),
        false => t!("Theory guarantees this property here, so this should not have happened."),
    };
    // A bystander may break another assumption than the fault or the setting that is to blame.
    let alone = evidence
        .contrasts
        .iter()
        .find_map(|contrast| contrast.alone.as_ref());
    let why = Some(lead.cause.clone())
        .filter(|cause| !cause.is_empty())
        .or_else(|| broken_assumption(alone.or(seen.failing_baseline.as_ref())?, property))
        .or_else(|| broken_assumption(run, property))
        .unwrap_or_else(|| unexpected.into());
    Some(Draft {
        lead,
        offers: vec![Some(why), replay(evidence), fails_anyway(evidence)],
        dated: Dated::Turn,
    })
}

fn requests_failed(evidence: &Evidence) -> Option<Draft> {
    let awaited = evidence.seen.awaited.as_deref().map(without_title);
    let why =
        first_cause(evidence).or_else(|| awaited.map(|some| t!("At that time: {some}", some)));
    let (run, counted) = (&evidence.run, failed_requests(&evidence.run)?);
    let (what, is_overloaded) = (clause(&counted), why.is_some() && why == overload(evidence));
    let (fact, offers) = match sole_cause(evidence) {
        Some(some) => (t!("Because of {some}, {what}", some, what), vec![why]),
        None if is_overloaded => (
            t!("The load exceeds the capacity: {some}", some = what),
            with_replay(evidence, why),
        ),
        None => (counted, with_replay(evidence, why)),
    };
    Some(Draft {
        lead: plain(fact),
        offers,
        dated: if run.requests.open() > 0 {
            Dated::End
        } else {
            Dated::Work
        },
    })
}

/// What more time does, in a sentence.
fn more_time(run: &Record, sequel: Sequel) -> String {
    let now = since_start(run.end);
    match sequel {
        Sequel::Idle => t!("At the end, no message or timer is pending.").into(),
        Sequel::Finishes(limit) => t!(
            "With a time limit of {limit} instead of {now}, the run finishes.",
            limit = since_start(limit),
            now
        ),
        Sequel::GivesUp(limit) => t!(
            "With a time limit of {limit} instead of {now}, the open requests fail.",
            limit = since_start(limit),
            now
        ),
        Sequel::Advances(limit) => t!(
            "A replay of {limit} got more responses, but did not finish.",
            limit = since_start(limit)
        ),
        Sequel::Stalls(limit) => t!(
            "A replay of {limit} did not finish either.",
            limit = since_start(limit)
        ),
        Sequel::Unknown => t!("The run ended at its time limit of {now}.", now),
    }
}

fn no_quorum(evidence: &Evidence) -> Option<Draft> {
    let run = &evidence.run;
    let roll = run.roll.clone()?;
    let template = match run.assumptions.active_byzantine {
        _ if run.cut_off.is_some() && roll.count(Presence::Traitor) == 0 => {
            "{Asker} reaches {count} of {n} {many}, and a quorum is {quorum}."
        }
        _ if run.cut_off.is_some() => {
            "{Asker} reaches {count} correct {count:one|ones} of {n} {many}, and a quorum is {quorum}."
        }
        0 => "{count} of {n} {many} {count:answers|answer}, and a quorum is {quorum}.",
        _ => {
            "{count} of {n} {many} {count:is|are} correct and reachable, and a quorum is {quorum}."
        }
    };
    let fields = roll_fields(run, &roll).nodes("asker", run.cut_off.as_slice());
    // The others may have gone on without the node that is cut off.
    let elsewhere = held::failover(run).filter(|_| run.cut_off.is_some());
    let outages = run.voters.outages.len() + 1;
    let counted = (outages > 1).then(|| t!("This is the last of {outages} outages.", outages));
    Some(Draft {
        lead: plain(say(template, &fields).text).showing(Figure::Roll(roll)),
        offers: with_causes(evidence, counted.or(elsewhere)),
        dated: Dated::Turn,
    })
}

fn recovered(evidence: &Evidence) -> Option<Draft> {
    let run = &evidence.run;
    let outage = run.voters.last_outage()?;
    let outages = run.voters.outages.len() as u64;
    let fields = outage_fields(run, outage).number("outages", outages);
    let template = if outages > 1 {
        "The last of {outages} outages lasted from {time} to {end}: at worst, {count} of {n} {many} \
            could vote, and a quorum is {quorum}."
    } else {
        "From {time} to {end} there was no quorum of {quorum}: at worst, {count} of {n} \
            {many} could vote."
    };
    Some(Draft {
        lead: plain(say(template, &fields).text).showing(Figure::Roll(outage.roll.clone())),
        offers: with_causes(evidence, held::leader_changes(run).into_iter().next()),
        dated: Dated::Turn,
    })
}

fn failed_requests(run: &Record) -> Option<String> {
    let requests = &run.requests;
    let (template, count) = match requests.failed - requests.degraded {
        0 => (
            "{count} of {asked:# request|# requests} got only a fallback response, the first at \
                {time}[, and {open} still waited at the end].",
            requests.degraded,
        ),
        lost if requests.degraded == 0 => (
            "{count} of {asked:# request|# requests} failed, the first at {time}[, and {open} still \
                waited at the end].",
            lost,
        ),
        lost => (
            "{count} of {asked:# request|# requests} failed and {more} got only a fallback response, \
                the first at {time}[, and {open} still waited at the end].",
            lost,
        ),
    };
    let mut fields = fields(&run.setup)
        .number("count", count as u64)
        .number("asked", requests.sent() as u64)
        .number("more", requests.degraded as u64)
        .text("time", since_start(requests.first_failure?));
    // The time limit cuts any steady load off in the middle of some requests.
    if !run.waiting.is_empty() && requests.open() > 0 {
        fields = fields.number("open", requests.open() as u64);
    }
    Some(say(template, &fields).text)
}

fn timeout_too_short(evidence: &Evidence) -> Draft {
    let Evidence { run, explainer, .. } = evidence;
    let Some(suspicion) = &run.leaders.first_needless else {
        return Draft {
            lead: Reason {
                figure: stall_figure(run),
                ..plain(t!(
                    "The timeouts are too short: {some}",
                    some = super::results::achievement(run)
                ))
            },
            dated: Dated::End,
            offers: {
                let cure = Some(t!("With longer timeouts, the run finishes.").into());
                match evidence.seen.awaited.clone() {
                    Some(awaited) => vec![Some(awaited), replay(evidence), cure],
                    None => with_replay(evidence, cure),
                }
            },
        };
    };
    let (set, expired) = suspicion.timer;
    let left = run.is_unfinished.then(|| super::results::achievement(run));
    let fields = (fields(&run.setup).node("who", suspicion.node))
        .node("old", suspicion.leader)
        .number("count", run.leaders.needless)
        .maybe(
            "some",
            left.as_deref().map(|result| result.trim_end_matches('.')),
        )
        .text("timeout", duration(expired.since(set)));
    let fact = match explainer.collects_votes {
        true => {
            "A correct, reachable {leader} had to start again {count:once|# times}[, and {some}]."
        }
        false => "A correct, reachable {leader} was replaced {count:once|# times}[, and {some}].",
    };
    let why = match suspicion.node == suspicion.leader {
        true if !explainer.collects_votes => None,
        true => {
            Some("{Who} gave up its own {term} after {timeout}, before enough replies had arrived.")
        }
        false if run.assumptions.may_have(FaultEffect::Loss) => Some(
            "{Who} gave up on {old} after {timeout}: to a timer, a late or lost message looks like a crash.",
        ),
        false => Some("{Who} gave up on {old} after {timeout}: to a timer, slow looks like dead."),
    };
    let result = left.is_none().then(|| run.achieved.clone());
    let why = why.map(|why| say(why, &fields).text).or(result);
    let figure = Figure::Timeline(late_messages(run, suspicion));
    Draft {
        lead: plain(say(fact, &fields).text).showing(figure),
        offers: vec![
            why,
            replay(evidence),
            fails_anyway(evidence),
            faults(evidence),
        ],
        // Its count includes rounds that replace no leader.
        dated: match run.is_unfinished || run.leaders.needless as usize > run.leaders.deposed.len()
        {
            true => Dated::End,
            false => Dated::Turn,
        },
    }
}

/// The reason for a run that only shows one schedule, and is not meant to finish.
fn staged(Evidence { run, seen, .. }: &Evidence) -> Draft {
    let kept = seen.kept.map(|property| {
        let title = run.setup.spec.property_title(property.name);
        t!("“{title}” holds in the whole run.", title)
    });
    let why = t!("The script sets the schedule, and no timer expires by itself.");
    Draft {
        dated: Dated::End,
        offers: vec![
            Some(why.into()),
            kept.as_ref().map(|_| run.achieved.clone()),
        ],
        lead: Reason {
            figure: stall_figure(run),
            ..plain(kept.unwrap_or_else(|| run.achieved.clone()))
        },
    }
}

/// The reason for work that is left although enough nodes may vote.
fn unfinished(evidence: &Evidence, sequel: Sequel) -> Draft {
    let Evidence { run, seen, .. } = evidence;
    let late = seen.witness.clone();
    let what = super::results::achievement(run);
    let (mut fact, awaited) = match run.requests.asked {
        0 if late.is_some() || !sequel.is_stuck() => (
            late.unwrap_or_else(|| run.achieved.clone()),
            seen.awaited.clone(),
        ),
        _ if sequel.is_stuck() => (
            t!("The work stalled: {some}", some = what),
            seen.awaited.clone().or(late),
        ),
        _ => (
            t!("The time limit came first: {some}", some = what),
            seen.awaited.clone().or(late),
        ),
    };
    let client = run
        .broken_client
        .map(|client| broken_client(&run.setup, client));
    let saturated = seen
        .bottleneck
        .as_ref()
        .filter(|found| found.node.is_some());
    let why = client
        .or_else(|| saturated?.overload.clone().or_else(|| limit(evidence)))
        .or_else(|| first_cause(evidence));
    if let (None, Some(fact), true) = (&why, &seen.obstacle, sequel.is_stuck()) {
        return Draft {
            lead: plain(fact.clone()),
            offers: with_causes(evidence, None),
            dated: Dated::End,
        };
    }
    let shortage = needs_traitor(run);
    if let (None, Some(fact), true) = (&why, &shortage, sequel.is_stuck()) {
        return Draft {
            lead: Reason {
                figure: run.roll.clone().map(Figure::Roll),
                ..plain(fact.clone())
            },
            offers: with_causes(evidence, None),
            dated: Dated::End,
        };
    }
    let why = why.or(shortage).or(awaited);
    // The others' work has not stalled.
    if let Some(client) = run.broken_client.filter(|_| sequel.is_stuck()) {
        fact = super::results::without_client(run, client);
    }
    let more_time = Some(more_time(run, sequel));
    let offers = match (sequel.is_stuck(), why) {
        (true, why) => [with_replay(evidence, why), vec![more_time]].concat(),
        (false, why @ Some(_)) => vec![why, more_time],
        // Beside the time limit, a list of faults would seem to blame them.
        (false, None) => vec![more_time, replay(evidence)],
    };
    Draft {
        lead: Reason {
            figure: stall_figure(run),
            ..plain(fact)
        },
        offers,
        dated: Dated::End,
    }
}
