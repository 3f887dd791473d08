//! The sentences and the picture for a run that has done its work.

use super::naming::{self, since_start};
use super::{fields, joined, not_guaranteed, roll_fields};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::causes::Gain;
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::explainer::Reason;
use crate::outcome::figure::{Figure, Presence};
use crate::outcome::measure::Record;
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;

/// It leads with the system's own reason, or else with a failover, or else with the result.
pub(super) fn reason(evidence: &Evidence) -> Reason {
    let (run, own) = (&evidence.run, evidence.seen.own.clone());
    let is_tolerated = matches!(evidence.finding, Finding::Tolerated);
    let roll = run
        .voters
        .worst
        .clone()
        .filter(|it| !(is_tolerated && it.is_short()))
        .map(Figure::Roll);
    let figure = own.as_ref().and_then(|it| it.figure.clone()).or(roll);
    let result = (own.is_none() || run.requests.asked > 0).then(|| run.achieved.clone());
    let (lead, mut why) = match own {
        Some(own) => (Some(own.fact), Some(own.cause)),
        None => (failover(run), voters(run)),
    };
    let (mut fact, mut details) = match lead {
        Some(lead) => (lead, vec![result]),
        None => (run.achieved.clone(), Vec::new()),
    };
    details.push(evidence.seen.own.as_ref().map(|own| own.details.clone()));
    details.push(idle_traitors(run));
    details.push(withholding_traitors(run));
    details.push(run.deposed().map(|old| {
        say(
            "{Old} lost its office as the {leader} while it was running.",
            &fields(&run.setup).node("old", old),
        )
        .text
    }));
    match &evidence.finding {
        Finding::NotAttacked(index, warning) => {
            fact = idle_traitors(run).unwrap_or_else(|| untested(run, *index));
            (why, details) = (Some(warning.clone()), vec![Some(run.achieved.clone())]);
        }
        Finding::TooLate => why = Some(t!("The work was done before any fault.").into()),
        Finding::Unguaranteed(property) => {
            why = possible_attack(run)
                .or_else(|| not_guaranteed(run, (*property)?))
                .or_else(|| Some(run.bound.as_ref()?.description.clone()));
        }
        Finding::Unchecked(Some((property, reason))) => {
            let some = run.setup.spec.property_title(property.name);
            why = Some(joined(&[&t!("“{some}” was not checked.", some), reason]));
        }
        Finding::Unchecked(None) => {
            why = (!run.voters.is_partial).then(|| t!("No property could be checked.").into());
        }
        _ => {}
    }
    details.push(cost(evidence));
    Reason {
        details: joined(&Vec::from_iter(details.iter().filter_map(Option::as_deref))),
        figure,
        ..Reason::new(fact, why.unwrap_or_default())
    }
}

/// The run's own figure, where a replay's is smaller.
pub(super) fn cost(Evidence { run, contrasts, .. }: &Evidence) -> Option<String> {
    contrasts
        .iter()
        .find(|it| matches!(it.gain, Gain::Slowest(_)))?;
    let time = duration(run.requests.slowest?.0);
    Some(t!("The slowest request took {time}.", time))
}

fn untested(run: &Record, index: usize) -> String {
    match naming::faults(
        &run.setup,
        run.faults
            .iter()
            .find(|it| it.indices[0] == index)
            .as_slice(),
    )
    .pop()
    {
        Some(some) => t!("This run does not test {some}.", some),
        None => t!("The script's fault never begins.").into(),
    }
}

pub(super) fn failover(run: &Record) -> Option<String> {
    let it = run.leaders.failover?;
    let fields = (fields(&run.setup).node("old", it.old).node("new", it.new))
        .number("round", it.round)
        .text("time", since_start(it.at));
    let template = "{New} took over from {old} as the {leader}, in {term} {round} at {time}.";
    Some(say(template, &fields).text)
}

/// How near the run came to losing its quorum, if any voter was missing.
fn voters(run: &Record) -> Option<String> {
    // A voter that loses some of its messages is neither reachable nor absent.
    if run.acted().any(|it| it.action.fault.name == "omit") {
        return None;
    }
    // A shortage that no work had to wait for explains nothing.
    let roll = run.voters.worst.as_ref().filter(|it| !it.is_short())?;
    let template = "At worst, {count} of {n} {many} {count:was|were} correct and reachable, and a quorum is {quorum}.";
    (roll.answering() < roll.members.len()).then(|| say(template, &roll_fields(run, roll)).text)
}

/// Names the traitors that count towards the bound although they did nothing.
fn idle_traitors(run: &Record) -> Option<String> {
    let traitors = |has_acted| {
        let all = run
            .faults
            .iter()
            .filter(move |it| it.is_traitor() && it.has_acted == has_acted);
        all.filter_map(|it| it.action.args.fixed_node("node"))
    };
    let mut idle =
        Vec::from_iter(traitors(false).filter(|node| traitors(true).all(|it| it != *node)));
    idle.sort_unstable();
    idle.dedup();
    let template = "{Who} {who:is|are} Byzantine, but never deviated.";
    (!idle.is_empty()).then(|| say(template, &fields(&run.setup).nodes("who", &idle)).text)
}

/// Names the two-faced traitors that found no occasion to equivocate.
pub(super) fn withholding_traitors(run: &Record) -> Option<String> {
    let faults = run.faults.iter().filter(|fault| fault.has_only_withheld);
    let who = Vec::from_iter(faults.filter_map(|fault| fault.action.args.fixed_node("node")));
    let template = "{Who} only withheld messages, and sent none that conflict.";
    (!who.is_empty()).then(|| say(template, &fields(&run.setup).nodes("who", &who)).text)
}

/// What this many traitors could do to quorums of this size, beyond a bound such as n ≥ 3f + 1.
fn possible_attack(run: &Record) -> Option<String> {
    run.exceeded_bound()
        .filter(|bound| bound.threshold.is_some())?;
    let sizes = run.setup.quorums().filter(|it| it.overlap() > 0)?;
    let traitors = run.roll.as_ref()?.count(Presence::Traitor) as u32;
    let behaviours = run
        .faults
        .iter()
        .filter_map(|it| it.action.args.name("behaviour"));
    let false_repliers = behaviours.filter(|it| *it == "corrupt-reply").count() as u32;
    // It takes two correct nodes to disagree.
    let can_fork = !run.assumptions.safe() && !sizes.safe_with(traitors) && sizes.n - traitors >= 2;
    let template =
        if false_repliers >= run.assumptions.accepted_replies() && run.requests.answered > 0 {
            "But a client accepts a result from {weak:one node|# nodes that agree}, so \
            {traitors:a traitor|# traitors} could fool it; here the true replies came first."
        } else if can_fork {
            "But two quorums of {quorum} among {n} {many} may share only {overlap}, so \
            {traitors:a traitor|# traitors} could get two values decided."
        } else if !sizes.live_with(sizes.n - traitors) {
            "But a quorum of {quorum} among {n} {many} needs a traitor's vote, so \
            {traitors:a silent traitor|# silent traitors} could stop all progress."
        } else {
            return None;
        };
    let fields = fields(&run.setup)
        .number("quorum", sizes.quorum)
        .number("n", sizes.n)
        .number("weak", run.assumptions.accepted_replies())
        .number("overlap", sizes.overlap().unsigned_abs())
        .number("traitors", traitors);
    Some(say(template, &fields).text)
}
