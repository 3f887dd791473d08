//! The sentences and the picture for each kind of outcome, where the system has none of its own.

use super::diagnosis::{Finding, Survived, exceeded_bound};
use super::explainer::{Explainer, Reason, fields};
use super::factors::Cause;
use super::failures::{self, with_roll};
use super::figure::{Figure, Presence};
use super::naming::{phrases, since_start};
use super::responders::best_roll;
use super::trials::Trials;
use super::work::answered;
use super::{joined, reaction};
use crate::analysis::no_effect;
use crate::fault::Family;
use crate::t;
use crate::text::template::{list, say};
use crate::world::World;

pub(super) async fn reason(
    world: &dyn World,
    explainer: &Explainer,
    finding: Finding,
    trials: &Trials,
) -> Reason {
    // For replays that only add detail, and whose failure leaves nothing unconfirmed.
    let spare = Trials::of(world);
    let budget = if matches!(finding, Finding::Normal) {
        &spare
    } else {
        trials
    };
    let own = match finding.symptom().is_none() && explainer.is_consensus && budget.afford(world) {
        true => (explainer.held)(world).await,
        false => None,
    };
    let reaction = match &finding {
        Finding::Tolerated(it) | Finding::Unguaranteed(it, _)
            if !explainer.is_consensus
                && !it.faults.is_empty()
                && !world.scenario().spec.is_programmable() =>
        {
            reaction::first(world, &it.faults, &spare).await
        }
        _ => None,
    };
    let reason = match finding {
        Finding::NoQuorum(roll, sequel) => failures::no_quorum(world, explainer, roll, sequel),
        Finding::TimeoutTooShort(leaders, sequel) => {
            failures::timeout_too_short(world, explainer, &leaders, sequel)
        }
        Finding::OutOfTime(leaders, sequel) | Finding::Stuck(leaders, sequel) => {
            failures::unfinished(world, explainer, &leaders, sequel)
        }
        Finding::RequestsFailed(at) => failures::requests_failed(world, at, trials).await,
        Finding::Recovered(outage) => failures::recovered(world, explainer, outage),
        Finding::NotAttacked(fault) => Reason {
            figure: held(world, explainer, own, &Survived::default()).figure,
            details: (explainer.achieved)(world),
            ..not_attacked(world, fault)
        },
        Finding::TooLate(faults) => too_late(world, explainer, &faults),
        Finding::Unguaranteed(survived, why) => Reason {
            cause: possible_attack(world, explainer).unwrap_or(why),
            ..held(world, explainer, own, &survived)
        },
        Finding::Tolerated(survived) => held(world, explainer, own, &survived),
        Finding::Normal => held(world, explainer, own, &Survived::default()),
    };
    Reason {
        details: joined(&[&reason.details, &reaction.unwrap_or_default()]),
        ..reason
    }
}

fn not_attacked(world: &dyn World, fault: u32) -> Reason {
    let scenario = world.scenario();
    let traitors = Vec::from_iter(scenario.byzantine_by(world.now()));
    let fact = match traitors.is_empty() {
        true => "This run does not test {some}.",
        false => {
            "{Who} {who:is|are} Byzantine, but the attack never took place, so this run does \
                not test it."
        }
    };
    let some = list(&phrases(scenario, &[Cause::Action(fault as usize)]));
    let fact = say(
        fact,
        &fields(world).text("some", some).nodes("who", &traitors),
    )
    .text;

    Reason::new(fact, no_effect::warning(world, fault).unwrap_or_default())
}

fn too_late(world: &dyn World, explainer: &Explainer, faults: &[Cause]) -> Reason {
    let some = list(&phrases(world.scenario(), faults));
    let cause = t!(
        "The work was done before any fault, so this was not put to the test: {some}.",
        some
    );
    Reason::new((explainer.achieved)(world), cause)
}

/// Why the properties held: the system's `own` reason, or else the quorum of correct voters.
fn held(
    world: &dyn World,
    explainer: &Explainer,
    own: Option<Reason>,
    survived: &Survived,
) -> Reason {
    let achieved = (explainer.achieved)(world);
    let failover = survived.failover.map(|it| {
        let fields = (fields(world).node("old", it.old).node("new", it.new))
            .number("round", it.round)
            .text("time", since_start(it.at));
        let template = "The {leader}, {old}, could not be relied on, and {new} took over in {term} \
            {round} at {time}.";
        say(template, &fields).text
    });
    let result = match (&own, &failover) {
        (Some(_), _) => answered(world),
        (None, failover) => failover.as_ref().map(|_| achieved.clone()),
    };
    let general = by_quorum(world, explainer, failover.unwrap_or(achieved));
    // A traitor whom the fact names needs no second mention.
    let cast = &world.scenario().cast;
    let fact = own
        .as_ref()
        .map(|it| it.fact.to_lowercase())
        .unwrap_or_default();
    let is_marked = |it: &Cause| {
        let action = it
            .action(world.scenario())
            .filter(|it| it.fault.family == Family::Byzantine);
        let traitor = action.and_then(|it| it.args.node("node"));
        let has_table = own
            .as_ref()
            .is_some_and(|it| matches!(it.figure, Some(Figure::Votes(_))));
        has_table && traitor.is_some_and(|it| fact.contains(&cast.name(it).to_lowercase()))
    };
    let faults = match survived.faults.iter().all(is_marked) {
        true => Vec::new(),
        false => phrases(world.scenario(), &survived.faults),
    };
    let faults = (!faults.is_empty()).then(|| {
        t!(
            "{count:Fault|Faults}: {some}.",
            count = faults.len(),
            some = list(&faults)
        )
    });
    let details = joined(&[
        &result.unwrap_or_default(),
        &faults.unwrap_or_default(),
        &idle_traitors(world, survived),
    ]);
    match own {
        Some(own) => Reason {
            details,
            figure: own.figure.or(general.figure),
            ..own
        },
        None => Reason {
            details,
            at: survived.failover.map(|it| it.at),
            ..general
        },
    }
}

/// Names the traitors that count towards the bound although they did nothing, beside faults that acted.
fn idle_traitors(world: &dyn World, survived: &Survived) -> String {
    let scenario = world.scenario();
    let acting = survived.faults.iter().filter_map(|it| it.action(scenario));
    let acting = Vec::from_iter(acting.filter_map(|it| it.args.node("node")));
    let idle = Vec::from_iter(
        scenario
            .byzantine_by(world.now())
            .filter(|it| !acting.contains(it)),
    );
    match idle.is_empty() || survived.faults.is_empty() {
        true => String::new(),
        false => {
            say(
                "{Who} {who:is|are} Byzantine, but never deviated.",
                &fields(world).nodes("who", &idle),
            )
            .text
        }
    }
}

fn checked_properties(world: &dyn World) -> String {
    let checked = world
        .properties()
        .iter()
        .filter(|it| it.judged && it.holds());
    let titles =
        Vec::from_iter(checked.map(|it| world.scenario().spec.property_title(it.promise.name)));
    match titles.is_empty() {
        true => t!("No property was violated.").into(),
        false => t!("These properties held: {some}.", some = titles.join(", ")),
    }
}

/// A fact, explained by the quorum that the correct voters form.
fn by_quorum(world: &dyn World, explainer: &Explainer, fact: String) -> Reason {
    let Some(roll) = best_roll(world, explainer, None) else {
        return Reason::new(fact, checked_properties(world));
    };
    let cause = match roll.answering() {
        count if count == roll.members.len() => {
            "A decision needs a quorum of {quorum} out of {n}, and at the end all {many} are reachable."
        }
        count if count >= roll.needed => {
            "A decision needs a quorum of only {quorum} out of {n}, and {count} correct {many} \
                answer."
        }
        _ => {
            "A decision needs a quorum of {quorum} out of {n}; at the end, that takes a vote of a faulty \
            or unreachable {one}."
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
