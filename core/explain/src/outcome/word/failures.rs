//! The sentences and the picture for a run that has violated a property, stalled or lost requests.

use super::naming::{setting, since_start};
use super::{broken_client, fields, held, joined, not_guaranteed, roll_fields};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::compare::sequel::Sequel;
use crate::outcome::explainer::Reason;
use crate::outcome::figure::{Bar, Figure, Presence, Timeline};
use crate::outcome::measure::leaders::Suspicion;
use crate::outcome::measure::{Fault, Record};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultEffect;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;

/// The most bars of a timeline.
const MAX_BARS: usize = 5;

/// `None` if nothing went wrong.
pub(super) fn reason(evidence: &Evidence) -> Option<Reason> {
    let Evidence { run, seen, .. } = evidence;
    let mut reason = match evidence.finding {
        Finding::Violated(property) => violated(evidence, property)?,
        Finding::NoQuorum(sequel) => no_quorum(evidence, sequel)?,
        Finding::TimeoutTooShort => timeout_too_short(evidence),
        Finding::OutOfTime(sequel) | Finding::Stuck(sequel) => unfinished(evidence, sequel),
        Finding::RequestsFailed => Reason::new(
            failed_requests(&run.requests)?,
            seen.awaited
                .as_ref()
                .map_or(String::new(), |some| t!("At that time: {some}", some)),
        ),
        Finding::Recovered => recovered(run)?,
        _ => return None,
    };
    let more = [
        short_timeout(evidence),
        too_many_traitors(evidence),
        held::withholding_traitors(run)
            .filter(|_| !matches!(evidence.finding, Finding::Violated(_))),
        held::cost(evidence),
    ];
    for sentence in more.iter().flatten() {
        reason.details = joined(&[&reason.details, sentence]);
    }
    Some(reason)
}

fn short_timeout(Evidence { run, seen, .. }: &Evidence) -> Option<String> {
    let (trip, name) = seen.short_timeout?;
    let some = setting(run, &format!("settings.{name}"));
    Some(t!(
        "A round trip can take {time}, but {some}.",
        time = duration(trip),
        some
    ))
}

/// The bound, if the traitors exceed it and the other sentences do not show that.
fn too_many_traitors(Evidence { run, finding, .. }: &Evidence) -> Option<String> {
    let is_shown = match finding {
        Finding::Violated(..) => true,
        Finding::NoQuorum(_) => run.assumptions.liars == 0,
        _ => false,
    };
    let bound = run.exceeded_bound().filter(|it| it.threshold.is_some())?;
    (!is_shown && run.acted().any(Fault::is_traitor)).then(|| bound.description.clone())
}

fn violated(Evidence { run, seen, .. }: &Evidence, property: &Property) -> Option<Reason> {
    let general = Reason::new(seen.witness.clone()?, String::new());
    let mut reason = seen.own.clone().unwrap_or(general);
    let unexpected = match run.setup.spec.is_programmable() {
        true => t!("A correct program keeps this property in this run."),
        false => t!("Theory guarantees this property here, so this should not have happened."),
    };
    if reason.cause.is_empty() {
        reason.cause = not_guaranteed(run, property).unwrap_or_else(|| unexpected.into());
    }
    Some(reason)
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
        Sequel::Advances(limit) => t!(
            "A replay of {limit} got more responses, but did not finish.",
            limit = since_start(limit)
        ),
        Sequel::Stalls(limit) if run.requests.asked == 0 => t!(
            "A replay of {limit} ended in the same way.",
            limit = since_start(limit)
        ),
        Sequel::Stalls(limit) => t!(
            "A replay of {limit} did not finish either.",
            limit = since_start(limit)
        ),
        Sequel::Unknown => t!("The run ended at its time limit of {now}.", now),
    }
}

fn no_quorum(Evidence { run, explainer, .. }: &Evidence, sequel: Sequel) -> Option<Reason> {
    let roll = run.roll.clone()?;
    let fields = roll_fields(run, &roll)
        .nodes("who", &run.waiting)
        .nodes("asker", run.cut_off.as_slice());
    let fact = match run.assumptions.liars {
        _ if run.cut_off.is_some()
            && roll.count(Presence::Traitor) == 0
            && !explainer.collects_votes =>
        {
            "{Asker} reaches {count} of {n} {many}, and a quorum is {quorum}. There is a quorum beyond its reach."
        }
        0 => "{count} of {n} {many} {count:answers|answer}, and a quorum is {quorum}.",
        _ => {
            "{count} of {n} {many} {count:is|are} correct and reachable, and a quorum is {quorum}."
        }
    };
    let mut fact = say(fact, &fields).text;
    // Others may have had a quorum.
    if explainer.collects_votes {
        fact = joined(&[
            &say("{Who} {who:waits|wait} for votes.", &fields).text,
            &fact,
        ]);
    }
    let elsewhere = held::failover(run).filter(|_| run.cut_off.is_some());
    Some(Reason {
        details: joined(&[&elsewhere.unwrap_or_default(), &more_time(run, sequel)]),
        ..Reason::new(fact, run.achieved.clone()).showing(Figure::Roll(roll))
    })
}

fn recovered(run: &Record) -> Option<Reason> {
    let outage = run.voters.outage.as_ref()?;
    let fields = fields(&run.setup)
        .number("count", outage.votes as u64)
        .number("n", outage.roll.members.len() as u64)
        .number("quorum", outage.roll.needed as u64)
        .text("time", since_start(outage.from))
        .text("end", since_start(outage.to));
    let fact = "From {time} to {end} there was no quorum of {quorum}: at worst, {count} of {n} \
        {many} could vote.";
    let reason = Reason::new(say(fact, &fields).text, run.achieved.clone());
    Some(reason.showing(Figure::Roll(outage.roll.clone())))
}

pub(super) fn failed_requests(requests: &Requests) -> Option<String> {
    let (asked, time) = (requests.sent(), since_start(requests.first_failure?));
    Some(
        match (requests.failed - requests.degraded, requests.degraded) {
            (count, 0) => t!(
                "{count} of {asked:# request|# requests} failed, the first at {time}.",
                count,
                asked,
                time
            ),
            (0, count) => t!(
                "{count} of {asked:# request|# requests} got only a fallback response, the first at {time}.",
                count,
                asked,
                time
            ),
            (count, more) => t!(
                "{count} of {asked:# request|# requests} failed and {more} got only a fallback response, the first at {time}.",
                count,
                asked,
                more,
                time
            ),
        },
    )
}

fn timeout_too_short(
    Evidence {
        run,
        explainer,
        seen,
        ..
    }: &Evidence,
) -> Reason {
    let (achieved, leaders) = (run.achieved.clone(), &run.leaders);
    let awaited = seen.awaited.clone().unwrap_or_default();
    let Some(suspicion) = &leaders.first_needless else {
        let cause = t!("With longer timeouts, the run finishes.").into();
        return Reason {
            details: awaited,
            figure: stall_figure(run),
            ..Reason::new(achieved, cause)
        };
    };
    let fields = (fields(&run.setup).node("who", suspicion.node))
        .node("old", suspicion.leader)
        .number("count", leaders.needless)
        .text(
            "timeout",
            duration(suspicion.timer.1.since(suspicion.timer.0)),
        );
    let fact = match explainer.collects_votes {
        true => "A correct, reachable {leader} had to start again {count:once|# times}.",
        false => "A correct, reachable {leader} was replaced {count:once|# times}.",
    };
    let has_lost = run.assumptions.may_have(FaultEffect::Loss);
    let is_held_up = run
        .acted()
        .any(|fault| fault.action.subjects().contains(&suspicion.leader));
    let cause = match suspicion.node == suspicion.leader {
        // Where a fault holds the leader up, its own timer only happens to expire first.
        true if !explainer.collects_votes && is_held_up => "",
        true if !explainer.collects_votes => "The timer of {who} itself expired after {timeout}.",
        true => "{Who} gave up its own {term} after {timeout}, before enough replies had arrived.",
        false if has_lost => {
            "{Who} gave up on {old} after {timeout}: to a timer, a late or lost message looks like a crash."
        }
        false => "{Who} gave up on {old} after {timeout}: to a timer, slow looks like dead.",
    };
    let reason = Reason::new(say(fact, &fields).text, say(cause, &fields).text);
    Reason {
        details: joined(&[&achieved, &awaited]),
        ..reason.showing(Figure::Timeline(late_messages(run, suspicion)))
    }
}

/// The timer that expired, and the messages that were still on their way.
fn late_messages(run: &Record, suspicion: &Suspicion) -> Timeline {
    let (cast, (set, expired)) = (&run.setup.cast, suspicion.timer);
    let timeout = duration(expired.since(set));
    let mut bars = vec![Bar {
        title: t!("timer of {node}", node = cast.short(suspicion.node)),
        from: set,
        to: expired,
    }];
    // The last message of each kind stands for the others; those of the normal case matter most.
    let is_normal =
        |kind: u8| (run.setup.spec.path).contains(&run.setup.spec.kinds[usize::from(kind)].name);
    let has_normal = suspicion.late.iter().any(|it| is_normal(it.transit.kind));
    let kinds = (0u8..).zip(run.setup.spec.kinds);
    for (index, kind) in kinds.filter(|it| is_normal(it.0) || !has_normal) {
        let of_kind = suspicion.late.iter().filter(|it| it.transit.kind == index);
        let last = of_kind.max_by_key(|it| (it.lands, it.transit.from, it.transit.to));
        bars.extend(last.map(|it| {
            let (from, to) = (cast.short(it.transit.from), cast.short(it.transit.to));
            Bar {
                title: format!("{} {from} → {to}", t(kind.title)),
                from: it.transit.sent,
                to: it.lands,
            }
        }));
    }
    bars.truncate(MAX_BARS);
    Timeline {
        bars,
        deadline: expired,
        deadline_title: t!("timeout, {timeout}", timeout),
    }
}

/// The reason for work that is left although no quorum is known to be missing.
fn unfinished(Evidence { run, seen, .. }: &Evidence, sequel: Sequel) -> Reason {
    let (late, awaited) = (seen.witness.clone(), seen.awaited.clone());
    let (fact, awaited) = match run.requests.asked {
        0 => (late.unwrap_or_else(|| run.achieved.clone()), awaited),
        _ => (run.achieved.clone(), awaited.or(late)),
    };
    let client = run
        .broken_client
        .map(|it| broken_client(&run.setup, it, run.roll.as_ref()));
    let awaited = client.or(awaited).unwrap_or_default();
    let (cause, details) = match (more_time(run, sequel), sequel) {
        (more, Sequel::Finishes(_)) => (more, awaited),
        (more, _) => (joined(&[&awaited, &more]), String::new()),
    };
    Reason {
        details,
        figure: stall_figure(run),
        ..Reason::new(fact, cause)
    }
}

/// The last rounds if leaders keep changing, and else the voters.
fn stall_figure(run: &Record) -> Option<Figure> {
    let is_changing = |(_, at): &(u32, Time)| run.requests.last_response < Some(*at);
    if !run.leaders.rounds.last().is_some_and(is_changing) || run.end < run.setup.until {
        return run.roll.clone().map(Figure::Roll);
    }
    Some(Figure::Timeline(Timeline {
        bars: round_bars(run),
        deadline: run.end,
        deadline_title: t!("time limit, {limit}", limit = since_start(run.end)),
    }))
}

/// The last rounds. The final one lasts until the next timeout, which may lie beyond the time limit.
fn round_bars(run: &Record) -> Vec<Bar> {
    let leaders = &run.leaders;
    let deadlines = leaders.deadlines.iter().flatten().copied();
    let pending = deadlines.filter(|at| *at > run.end);
    let end = pending.min().unwrap_or(run.end);
    let shown = &leaders.rounds[leaders.rounds.len().saturating_sub(MAX_BARS)..];
    let ends = shown.iter().skip(1).map(|(_, at)| *at).chain([end]);
    let bar = |(&(round, from), to): (&(u32, Time), Time)| Bar {
        title: say("{term} {round}", &fields(&run.setup).number("round", round)).text,
        from,
        to,
    };
    shown.iter().zip(ends).map(bar).collect()
}
