//! The sentences and the picture for each kind of outcome, where the system has none of its own.

use super::diagnosis::{Finding, Survived, exceeded_bound, may_recover};
use super::explainer::{Explainer, Reason, fields, is_working, why_violated};
use super::figure::{Bar, Figure, Presence, Roll, Timeline};
use super::leaders::{Leaders, Suspicion};
use super::responders::{best_roll, last_response};
use crate::analysis::no_effect;
use crate::analysis::operations::Operations;
use crate::base::time::Time;
use crate::check::assumptions::FaultAssumptions;
use crate::check::common_properties::PROGRESS;
use crate::model::protocol::NodeId;
use crate::model::stage::duration;
use crate::t;
use crate::text::template::{Fields, say};
use crate::trace::DropReason;
use crate::world::World;

/// The most bars of a timeline.
const MAX_BARS: usize = 5;

pub(super) fn reason(world: &dyn World, explainer: &Explainer, finding: Finding<'_>) -> Reason {
    match finding {
        Finding::Violated(property, witness) => (explainer.violated)(world, property, witness)
            .unwrap_or_else(|| {
                let what = Operations::of(world).witness(witness);
                Reason::new(t!("{What}.", what), why_violated(world, property))
            }),
        Finding::NoQuorum(asker, roll) => no_quorum(world, asker, roll),
        Finding::TimeoutTooShort(suspicion, count) => timeout_too_short(world, &suspicion, count),
        Finding::OutOfTime(waiting, leaders) => out_of_time(world, explainer, &waiting, &leaders),
        Finding::Stuck(waiting) => stuck(world, explainer, &waiting),
        Finding::NotAttacked(faults) => not_attacked(world, explainer, &faults),
        Finding::Unguaranteed(survived, why) => Reason {
            cause: possible_attack(world, explainer).unwrap_or(why),
            ..held(world, explainer, &survived)
        },
        Finding::Tolerated(survived) => held(world, explainer, &survived),
        Finding::Normal => (explainer.held)(world)
            .unwrap_or_else(|| by_quorum(world, explainer, (explainer.achieved)(world))),
    }
}

fn with_roll<'a>(fields: Fields<'a>, roll: &Roll) -> Fields<'a> {
    fields
        .number("count", roll.answering() as u64)
        .number("n", roll.members.len() as u64)
        .number("quorum", roll.needed as u64)
}

fn since_start(time: Time) -> String {
    duration(time.since(Time::ZERO))
}

fn no_quorum(world: &dyn World, asker: NodeId, roll: Roll) -> Reason {
    let fields = with_roll(fields(world), &roll).node("who", asker);
    let fact = "{count} of {n} {many} {count:answers|answer}, and a quorum is {quorum}.";
    let cause =
        "Without a quorum nothing more is decided: no value is wrong, but {who} waits forever.";
    Reason::new(say(fact, &fields).text, say(cause, &fields).text).showing(Figure::Roll(roll))
}

fn timeout_too_short(world: &dyn World, suspicion: &Suspicion, count: u32) -> Reason {
    let (cast, (set, expired)) = (&world.scenario().cast, suspicion.timer);
    let timeout = duration(expired.since(set));
    let fields = fields(world)
        .node("who", suspicion.node)
        .node("old", suspicion.leader)
        .number("count", count)
        .text("timeout", &timeout);
    let fact = "A correct, reachable {leader} was replaced {count:once|# times}.";
    let cause = match suspicion.node == suspicion.leader {
        true => "{Who} gave up its own {term} after {timeout}, before the replies could arrive.",
        false => {
            "{Who} gave up on {old} after {timeout}, although no message was lost: to a timer, \
                slow looks like dead."
        }
    };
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
    let timeline = Timeline {
        bars,
        deadline: expired,
        deadline_title: t!("timeout, {timeout}", timeout),
    };
    Reason::new(say(fact, &fields).text, say(cause, &fields).text)
        .showing(Figure::Timeline(timeline))
}

fn out_of_time(
    world: &dyn World,
    explainer: &Explainer,
    waiting: &[NodeId],
    leaders: &Leaders,
) -> Reason {
    let limit = since_start(world.now());
    let fields = fields(world)
        .nodes("who", waiting)
        .text("limit", &limit)
        .maybe("since", last_response(world).map(since_start));
    let fact = "At the time limit of {limit}, {who} still {who:waits|wait}\
        [; the last response came at {since}].";
    let recovery = may_recover(world)
        .then(|| t!("A fault is still in effect, and ends only after the time limit.").into());
    let cause = recovery
        .or_else(|| (explainer.awaited)(world))
        .or_else(|| why_no_progress(world))
        .or_else(|| losses(world))
        .unwrap_or_else(|| {
            t!(
                "Nothing has failed for good: with {count:# message|# messages} in flight, the work only needs more time.",
                count = world.in_flight_count()
            )
        });
    let reason = Reason::new(say(fact, &fields).text, cause);
    let is_changing = |(_, at): &(u32, Time)| last_response(world).is_none_or(|last| *at > last);
    if !leaders.rounds.last().is_some_and(is_changing) {
        return with_best_roll(world, explainer, waiting.first().copied(), reason);
    }
    reason.showing(Figure::Timeline(Timeline {
        bars: round_bars(world, leaders),
        deadline: world.now(),
        deadline_title: t!("time limit, {limit}", limit),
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

fn why_no_progress(world: &dyn World) -> Option<String> {
    let mut properties = world.scenario().spec.promises.iter();
    let liveness = properties.find(|it| it.name == PROGRESS.name)?;
    let guarantee = FaultAssumptions::of(world).guarantee(liveness);
    guarantee.why_not().map(String::from)
}

fn losses(world: &dyn World) -> Option<String> {
    let dropped = DropReason::ALL.iter().zip(world.stats().dropped);
    let lost = dropped.filter(|(why, _)| **why != DropReason::Withheld);
    let count: u64 = lost.map(|(_, count)| count).sum();
    (count > 0).then(|| {
        t!(
            "{count:# message was|# messages were} lost on the way.",
            count
        )
    })
}

fn stuck(world: &dyn World, explainer: &Explainer, waiting: &[NodeId]) -> Reason {
    let fields = fields(world)
        .nodes("who", waiting)
        .text("time", since_start(world.now()));
    let fact = "{Who} still {who:waits|wait}, and since {time} no message or timer is pending.";
    let cause = (explainer.awaited)(world).or_else(|| why_no_progress(world));
    let cause = cause.or_else(|| losses(world));
    let cause = cause.unwrap_or_else(|| t!("No node will act again.").into());
    let reason = Reason::new(say(fact, &fields).text, cause);
    with_best_roll(world, explainer, waiting.first().copied(), reason)
}

fn not_attacked(world: &dyn World, explainer: &Explainer, faults: &[u32]) -> Reason {
    let scenario = world.scenario();
    let traitors = Vec::from_iter(scenario.byzantine_by(world.now()));
    let fact = match traitors.is_empty() {
        true => "No fault took effect, so this run shows nothing about fault tolerance.",
        false => {
            "{Who} {who:is|are} Byzantine, but the attack never took place, so this run does \
                not test it."
        }
    };
    let fact = say(fact, &fields(world).nodes("who", &traitors)).text;
    let warning = no_effect::warning(world, faults[0]).unwrap_or_default();
    let figure = (explainer.held)(world).and_then(|it| it.figure);
    let reason = Reason::new(fact, warning);
    match figure {
        Some(figure) => reason.showing(figure),
        None => with_best_roll(world, explainer, None, reason),
    }
}

fn with_best_roll(
    world: &dyn World,
    explainer: &Explainer,
    asker: Option<NodeId>,
    reason: Reason,
) -> Reason {
    let roll = best_roll(world, explainer, asker);
    Reason {
        figure: reason.figure.or(roll.map(Figure::Roll)),
        ..reason
    }
}

/// Why the properties held: the system's own reason, or else the quorum of correct voters.
fn held(world: &dyn World, explainer: &Explainer, survived: &Survived) -> Reason {
    match (explainer.held)(world) {
        Some(own) => with_best_roll(world, explainer, None, own),
        None => by_quorum(world, explainer, what_failed(world, explainer, survived)),
    }
}

fn what_failed(world: &dyn World, explainer: &Explainer, survived: &Survived) -> String {
    let script = &world.scenario().script;
    let faults = || survived.faults.iter().map(|index| &script[*index as usize]);
    let Some(first) = faults().min_by_key(|action| action.at) else {
        return (explainer.achieved)(world);
    };
    let nodes = (0..world.scenario().total_nodes()).map(NodeId);
    let is_traitor = |node: &NodeId| faults().any(|action| action.corrupts(*node).is_some());
    let traitors = Vec::from_iter(nodes.clone().filter(is_traitor));
    let crashed = Vec::from_iter(nodes.filter(|node| world.node_status(*node).crashes > 0));
    let dropped = DropReason::ALL.iter().zip(world.stats().dropped);
    let withheld = dropped.filter(|(why, _)| **why == DropReason::Withheld);
    let withheld: u64 = withheld.map(|(_, count)| count).sum();
    let fields = fields(world);
    let (template, fields) = if let Some(it) = survived.leaders.failover {
        (
            "The {leader}, {old}, could not be relied on, and {new} took over in {term} {round} at \
                {time}.",
            (fields.node("old", it.old).node("new", it.new))
                .number("round", it.round)
                .text("time", since_start(it.at)),
        )
    } else if !traitors.is_empty() && withheld > 0 {
        (
            "{Who} withheld {count:# message|# messages}, and the others did not wait for \
                {who:it|them}.",
            fields.nodes("who", &traitors).number("count", withheld),
        )
    } else if !traitors.is_empty() {
        (
            "{Who} deviated from the protocol, and no correct node decided wrongly.",
            fields.nodes("who", &traitors),
        )
    } else if !crashed.is_empty() {
        (
            "{Who} crashed, and no work is left undone.",
            fields.nodes("who", &crashed),
        )
    } else if let Some(losses) = losses(world) {
        return losses;
    } else {
        (
            "{Fault} took effect at {time}, and no work is left undone.",
            (fields.text("fault", first.fault.noun)).text("time", since_start(first.at)),
        )
    };
    say(template, &fields).text
}

/// A fact, explained by the quorum that the correct voters form.
fn by_quorum(world: &dyn World, explainer: &Explainer, fact: String) -> Reason {
    let Some(roll) = best_roll(world, explainer, None) else {
        return Reason::new(fact, t!("No property was violated.").into());
    };
    let cause = match roll.answering() {
        count if count == roll.members.len() => {
            "A decision needs a quorum of {quorum} out of {n}, and all {many} answer."
        }
        count if count >= roll.needed => {
            "A decision needs a quorum of only {quorum} out of {n}, and {count} correct {many} \
                answer."
        }
        _ => {
            "A decision needs a quorum of {quorum} out of {n}, and the correct {many} that answer \
                are now too few for another."
        }
    };
    let cause = say(cause, &with_roll(fields(world), &roll)).text;
    Reason::new(fact, cause).showing(Figure::Roll(roll))
}

/// What this many traitors could do to quorums of this size, beyond a bound such as n ≥ 3f + 1.
fn possible_attack(world: &dyn World, explainer: &Explainer) -> Option<String> {
    exceeded_bound(world, explainer).filter(|bound| bound.threshold.is_some())?;
    let sizes = world.scenario().quorums().filter(|it| it.overlap() > 0)?;
    let traitors = best_roll(world, explainer, None)?.count(Presence::Traitor) as u32;
    let template = if !sizes.safe_with(traitors) {
        "But two quorums of {quorum} among {n} {many} may share only {overlap}, so \
            {traitors:a traitor|# traitors} could get two values decided."
    } else if !sizes.live_with(sizes.n - traitors) {
        "But a quorum of {quorum} among {n} {many} needs a traitor's vote, so \
            {traitors:a silent traitor|# silent traitors} could stop all progress."
    } else {
        return None;
    };
    let fields = fields(world)
        .number("quorum", sizes.quorum)
        .number("n", sizes.n)
        .number("overlap", sizes.overlap().unsigned_abs())
        .number("traitors", traitors);
    Some(say(template, &fields).text)
}
