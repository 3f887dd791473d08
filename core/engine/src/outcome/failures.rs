//! The sentences and the picture for a run that has stalled, was held up or lost requests.

use super::explainer::{Explainer, Reason, fields, is_working};
use super::figure::{Bar, Figure, Presence, Roll, Timeline};
use super::joined;
use super::leaders::{Leaders, Suspicion};
use super::naming::since_start;
use super::responders::{Outage, best_roll};
use super::trials::Trials;
use super::work::{self, Sequel, last_response};
use crate::analysis::operations::Operations;
use crate::base::time::Time;
use crate::check::assumptions::{FaultAssumptions, FaultEffect};
use crate::fault::behaviours::SILENT;
use crate::model::protocol::NodeId;
use crate::model::stage::duration;
use crate::t;
use crate::text::template::{Fields, say};
use crate::world::{World, issued_requests};

/// The most bars of a timeline.
const MAX_BARS: usize = 5;

pub(super) fn with_roll<'a>(fields: Fields<'a>, roll: &Roll) -> Fields<'a> {
    fields
        .number("count", roll.answering() as u64)
        .number("n", roll.members.len() as u64)
        .number("quorum", roll.needed as u64)
}

/// What more time does, in a sentence.
fn more_time(world: &dyn World, sequel: Sequel) -> String {
    let now = since_start(world.now());
    match sequel {
        Sequel::Idle => t!("Since {now}, no message or timer is pending.", now),
        Sequel::Finishes(limit) => t!(
            "With a time limit of {limit} instead of {now}, the run finishes.",
            limit = since_start(limit),
            now
        ),
        Sequel::Advances(limit) => t!(
            "A replay of {limit} got more responses, but did not finish.",
            limit = since_start(limit)
        ),
        Sequel::Stalls(limit) if work::answered(world).is_none() => t!(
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

pub(super) fn no_quorum(
    world: &dyn World,
    explainer: &Explainer,
    roll: Roll,
    sequel: Sequel,
) -> Reason {
    let mut traitors = roll.members.iter().filter(|it| it.1 == Presence::Traitor);
    let is_silent = |node| world.scenario().behaviour_of(node, world.now()) == Some(SILENT.name);
    let fact = match traitors.all(|it| is_silent(it.0)) {
        true => "{count} of {n} {many} {count:answers|answer}, and a quorum is {quorum}.",
        false => {
            "{count} of {n} {many} {count:is|are} correct and reachable, and a quorum is {quorum}."
        }
    };
    let mut fact = say(fact, &with_roll(fields(world), &roll)).text;
    // Others may have had a quorum.
    if explainer.collects_votes {
        let waiting = fields(world).nodes("who", &(explainer.waiting)(world));
        fact = joined(&[
            &say("{Who} {who:waits|wait} for votes.", &waiting).text,
            &fact,
        ]);
    }
    Reason {
        details: more_time(world, sequel),
        ..Reason::new(fact, (explainer.achieved)(world)).showing(Figure::Roll(roll))
    }
}

pub(super) fn recovered(world: &dyn World, explainer: &Explainer, outage: Outage) -> Reason {
    let fields = with_roll(fields(world), &outage.roll)
        .text("time", since_start(outage.from))
        .text("end", since_start(outage.to));
    let fact = "From {time} to {end} there was no quorum of {quorum}: {count} of {n} {many} \
        {count:was|were} correct and reachable.";
    let cause = t!("Safety held, and progress waited for the recovery.");
    Reason {
        details: (explainer.achieved)(world),
        at: Some(outage.to),
        ..Reason::new(say(fact, &fields).text, cause.into()).showing(Figure::Roll(outage.roll))
    }
}

pub(super) async fn requests_failed(world: &dyn World, first: Time, trials: &Trials) -> Reason {
    let fact = t!(
        "{count} of {asked:# request|# requests} failed, the first at {time}.",
        count = work::failures(world).count(),
        asked = issued_requests(world).count(),
        time = since_start(first)
    );
    let past = trials
        .run_until(world.scenario(), Time(first.0.saturating_sub(1)), &|_| {
            false
        })
        .await;
    Reason::new(
        fact,
        past.and_then(|it| work::alert(&*it)).unwrap_or_default(),
    )
}

pub(super) fn timeout_too_short(
    world: &dyn World,
    explainer: &Explainer,
    leaders: &Leaders,
    sequel: Option<Sequel>,
) -> Reason {
    let achieved = (explainer.achieved)(world);
    let awaited = sequel
        .and_then(|_| (explainer.awaited)(world))
        .unwrap_or_default();
    let Some(suspicion) = &leaders.first_needless else {
        let cause = t!("With longer timeouts, the run finishes.").into();
        return Reason {
            details: awaited,
            figure: stall_figure(world, explainer, leaders),
            ..Reason::new(achieved, cause)
        };
    };
    let fields = (fields(world).node("who", suspicion.node))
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
    let has_lost = FaultAssumptions::of(world).may_have(FaultEffect::Loss);
    let cause = match suspicion.node == suspicion.leader {
        true => "{Who} gave up its own {term} after {timeout}, before enough replies had arrived.",
        false if has_lost => {
            "{Who} gave up on {old} after {timeout}: to a timer, a late or lost message looks like a crash."
        }
        false => "{Who} gave up on {old} after {timeout}: to a timer, slow looks like dead.",
    };
    let reason = Reason::new(say(fact, &fields).text, say(cause, &fields).text);
    Reason {
        details: joined(&[&achieved, &awaited]),
        at: Some(suspicion.timer.1),
        ..reason.showing(Figure::Timeline(late_messages(world, suspicion)))
    }
}

/// The timer that expired, and the messages that were still on their way.
fn late_messages(world: &dyn World, suspicion: &Suspicion) -> Timeline {
    let (cast, (set, expired)) = (&world.scenario().cast, suspicion.timer);
    let timeout = duration(expired.since(set));
    let mut bars = vec![Bar {
        title: t!("timer of {node}", node = cast.short(suspicion.node)),
        from: set,
        to: expired,
    }];
    // The last message of each kind stands for the others; those of the normal case matter most.
    let is_normal =
        |kind: u8| (world.scenario().spec.path).contains(&world.kinds()[usize::from(kind)].name);
    let has_normal = suspicion.late.iter().any(|it| is_normal(it.transit.kind));
    let kinds = (0u8..).zip(world.kinds());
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
pub(super) fn unfinished(
    world: &dyn World,
    explainer: &Explainer,
    leaders: &Leaders,
    sequel: Sequel,
) -> Reason {
    let late = || {
        work::late_response(world).map(|it| t!("{What}.", what = Operations::of(world).witness(it)))
    };
    let (fact, awaited) = match (work::answered(world), (explainer.awaited)(world)) {
        (Some(answered), awaited) => (answered, awaited.or_else(late)),
        (None, awaited) => (
            late().unwrap_or_else(|| (explainer.achieved)(world)),
            awaited,
        ),
    };
    let awaited = awaited.unwrap_or_default();
    let (cause, details) = match (more_time(world, sequel), sequel) {
        (more, Sequel::Finishes(_)) => (more, awaited),
        (more, _) => (joined(&[&awaited, &more]), String::new()),
    };
    Reason {
        details,
        figure: stall_figure(world, explainer, leaders),
        ..Reason::new(fact, cause)
    }
}

/// The last rounds if leaders keep changing, and else the voters.
fn stall_figure(world: &dyn World, explainer: &Explainer, leaders: &Leaders) -> Option<Figure> {
    let is_changing = |(_, at): &(u32, Time)| last_response(world) < Some(*at);
    if !leaders.rounds.last().is_some_and(is_changing) || world.now() < world.scenario().until {
        let asker = (explainer.waiting)(world).first().copied();
        return best_roll(world, explainer, asker).map(Figure::Roll);
    }
    Some(Figure::Timeline(Timeline {
        bars: round_bars(world, leaders),
        deadline: world.now(),
        deadline_title: t!("time limit, {limit}", limit = since_start(world.now())),
    }))
}

/// The last rounds. The final one lasts until the next timeout, which may lie beyond the time limit.
fn round_bars(world: &dyn World, leaders: &Leaders) -> Vec<Bar> {
    let servers = (0..world.scenario().servers()).map(NodeId);
    let correct = servers.filter(|node| is_working(world, *node));
    let deadlines = correct.filter_map(|node| leaders.deadlines[node.index()]);
    let pending = deadlines.filter(|at| *at > world.now());
    let end = pending.min().unwrap_or(world.now());
    let shown = &leaders.rounds[leaders.rounds.len().saturating_sub(MAX_BARS)..];
    let ends = shown.iter().skip(1).map(|(_, at)| *at).chain([end]);
    let bar = |(&(round, from), to): (&(u32, Time), Time)| Bar {
        title: say("{term} {round}", &fields(world).number("round", round)).text,
        from,
        to,
    };
    shown.iter().zip(ends).map(bar).collect()
}
