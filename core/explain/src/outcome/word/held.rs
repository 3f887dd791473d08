//! The sentences and the picture for a run that has done its work.

use super::contrasts::{all_faults, faults, replay};
use super::naming::{self, since_start};
use super::results;
use super::{
    Dated, Draft, broken_assumption, clause, fields, given_up, limit, needs_traitor, outage_fields,
    roll_fields,
};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::explainer::Reason;
use crate::outcome::figure::Figure;
use crate::outcome::measure::voters::Outage;
use crate::outcome::measure::{Fault, Record};
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::fault::names;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;

/// It leads with a leader's trouble, the system's own reason, a failover, or else the result.
pub(super) fn draft(evidence: &Evidence) -> Draft {
    let Evidence { run, finding, .. } = evidence;
    if let Finding::NotAttacked(index, warning) = finding {
        return not_attacked(evidence, *index, warning);
    }
    if let Some(holdup) = &run.voters.holdup {
        return held_up(evidence, holdup);
    }
    let own = evidence.seen.own.as_ref();
    let is_unstable = matches!(finding, Finding::Tolerated) && run.leaders.is_unstable();
    let change = || failover(run).or_else(|| disturbance(run));
    let (fact, why) = match (finding, own) {
        _ if is_unstable => (Some(unstable(run)), None),
        // What could have happened is told against what did.
        (Finding::Unguaranteed(_), _) if possible_attack(run).is_some() => (change(), None),
        (_, Some(own)) => (Some(own.fact.clone()), Some(own.cause.clone())),
        (_, None) => (change(), None),
    };
    let dated = dated(evidence, fact.as_ref());
    // After a count of all traitors, a list of those that acted would seem to contradict it.
    let is_partial = idle_traitors(run).is_some() && possible_attack(run).is_some();
    let despite = results::despite_faults(evidence).filter(|_| fact.is_none() && !is_partial);
    let mut changes = leader_changes(run);
    changes.retain(|told| Some(told) != fact.as_ref());
    // A system without requests states its result in its own reason.
    let is_result_told = fact.is_none() || own.is_some() && run.requests.asked == 0;
    let result = (!is_result_told).then(|| run.achieved.clone());
    let mut offers = match finding {
        Finding::TooLate => vec![Some(
            t!("The work was done before any fault had an effect.").into(),
        )],
        Finding::Unguaranteed(property) => unguaranteed(evidence, *property),
        Finding::Excused(property) => vec![Some(excused(run, property))],
        Finding::Unchecked(Some((property, reason))) => unchecked(run, property, reason),
        Finding::Unchecked(None) if run.voters.is_partial => Vec::new(),
        Finding::Unchecked(None) => vec![Some(t!("No property could be checked.").into())],
        _ if is_unstable => vec![disturbance(run), all_faults(run), result.clone()],
        _ if run.deposed().is_some() => vec![deposed(run)],
        _ => vec![withholding_traitors(run).or(why).or_else(|| {
            let margin = voters(run).filter(|_| changes.is_empty());
            margin.or_else(|| reaction(evidence))
        })],
    };
    let named = all_faults(run).filter(|_| despite.is_some());
    offers.retain(|offer| *offer != named);
    changes.retain(|told| !offers.iter().flatten().any(|offer| offer == told));
    offers.extend(changes.into_iter().take(1).map(Some));
    // A violated property must not go untold, whatever else there is to say.
    offers.retain(|offer| offer.as_ref().is_some_and(|sentence| !sentence.is_empty()));
    if let Some(violation) = given_up(evidence) {
        offers.truncate(1);
        offers.push(Some(violation));
    }
    offers.extend([own.map(|own| own.details.clone()), limit(evidence)]);
    let has_room = offers.iter().flatten().all(String::is_empty);
    let idle = idle_traitors(run).filter(|_| !matches!(finding, Finding::Excused(_)));
    let listed = faults(evidence)
        .filter(|_| !matches!(finding, Finding::Normal) && !is_partial && despite.is_none());
    match own {
        // It has named the fault that matters.
        Some(_) => offers.extend([replay(evidence), result, listed]),
        None if has_room => offers.extend([listed, replay(evidence), result]),
        None => offers.extend([replay(evidence), listed, result]),
    }
    offers.push(idle);
    let fact = fact.or(despite).unwrap_or_else(|| results::plain(evidence));
    // The bottleneck has taken the place of the result.
    offers.extend((limit(evidence).as_ref() == Some(&fact)).then(|| Some(run.achieved.clone())));
    Draft {
        lead: Reason {
            figure: figure(evidence),
            ..Reason::new(fact, String::new())
        },
        offers,
        dated,
    }
}

/// The reason for work that has waited until the correct voters alone were a quorum again.
fn held_up(evidence: &Evidence, holdup: &Outage) -> Draft {
    let Evidence { run, finding, .. } = evidence;
    let template = "The work waited from {time} to {end}: at worst, {count} of {n} {many} \
        {count:was|were} correct and reachable, and a quorum is {quorum}.";
    let fact = say(template, &outage_fields(run, holdup)).text;
    let mut offers = vec![faults(evidence)];
    if let Finding::Unguaranteed(property) = finding {
        offers.extend(unguaranteed(evidence, *property));
    }
    offers.extend([replay(evidence), Some(run.achieved.clone())]);
    Draft {
        lead: Reason::new(fact, String::new()).showing(Figure::Roll(holdup.roll.clone())),
        offers,
        dated: Dated::Turn,
    }
}

/// From when on the first sentence is true, given the `fact` that takes the place of the result.
fn dated(Evidence { run, seen, .. }: &Evidence, fact: Option<&String>) -> Dated {
    let own = seen.own.as_ref().filter(|own| Some(&own.fact) == fact);
    match own.map(|own| &own.figure) {
        // A reason about one vote counts nothing.
        Some(Some(Figure::Votes(_))) if run.acted().all(Fault::is_traitor) => Dated::Turn,
        Some(Some(Figure::Votes(_))) => Dated::Work,
        Some(_) => Dated::End,
        None if fact.is_some() && !run.leaders.is_unstable() => Dated::Turn,
        None if fact.is_none() && run.requests.asked > 0 && run.requests.open() == 0 => Dated::Work,
        None => Dated::End,
    }
}

/// The system's own picture, or else the voters at their fewest.
fn figure(
    Evidence {
        run, finding, seen, ..
    }: &Evidence,
) -> Option<Figure> {
    let is_tolerated = matches!(finding, Finding::Tolerated);
    let roll = run.voters.worst.clone();
    let roll = roll.filter(|roll| !(is_tolerated && roll.is_short()));
    let own = seen.own.as_ref().and_then(|own| own.figure.clone());
    own.or(roll.map(Figure::Roll))
}

/// The reason for a run whose first fault, at this index of the script, had no effect.
fn not_attacked(evidence: &Evidence, index: usize, warning: &str) -> Draft {
    let run = &evidence.run;
    let fact = idle_traitors(run).unwrap_or_else(|| untested(run, index));
    // A warning may go on to say when the fault would act.
    let last = given_up(evidence).unwrap_or_else(|| run.achieved.clone());
    Draft {
        lead: Reason {
            figure: run.voters.worst.clone().map(Figure::Roll),
            ..Reason::new(fact, String::new())
        },
        offers: vec![
            Some(warning.into()),
            (!warning.contains(". ")).then_some(last),
        ],
        dated: Dated::End,
    }
}

/// Why theory gives no guarantee for a property, or for the run as a whole.
fn unguaranteed(
    Evidence { run, explainer, .. }: &Evidence,
    property: Option<&Property>,
) -> Vec<Option<String>> {
    if let Some(attack) = possible_attack(run) {
        return vec![Some(attack)];
    }
    if let Some(property) = property {
        let some = run.setup.spec.property_title(property.name);
        let lead = t!("“{some}” is not guaranteed here.", some);
        // What holds of every run of the system must not displace the faults of this one.
        let is_general = matches!(run.assumptions.guarantee(property), Guarantee::Never(_));
        if let Some(faults) = all_faults(run).filter(|_| is_general && !explainer.is_consensus) {
            let why = broken_assumption(run, property).map(|why| {
                t!(
                    "“{title}” is not guaranteed: {some}",
                    title = some,
                    some = clause(&why)
                )
            });
            // The system's own result has named an attack.
            return match run.acted().all(Fault::is_traitor) {
                true => vec![why, Some(faults)],
                false => vec![Some(faults), why],
            };
        }
        // Of a consensus protocol, the title means its agreement.
        return vec![
            (!explainer.is_consensus).then_some(lead),
            broken_assumption(run, property),
        ];
    }
    let Some(roll) = run.roll.as_ref().filter(|roll| roll.is_short()) else {
        return vec![run.bound.as_ref().map(|bound| bound.description.clone())];
    };
    let template = "In the end only {count} of {n} {many} {count:is|are} correct and reachable, so \
        further work would lack a quorum of {quorum}.";
    vec![needs_traitor(run).or_else(|| Some(say(template, &roll_fields(run, roll)).text))]
}

fn unchecked(run: &Record, property: &Property, reason: &str) -> Vec<Option<String>> {
    let some = run.setup.spec.property_title(property.name);
    vec![
        Some(t!("“{some}” was not checked.", some)),
        Some(reason.into()),
    ]
}

/// Names the nodes whose idle faults hide the violation of a property.
fn excused(run: &Record, property: &Property) -> String {
    let mut who = Vec::from_iter(run.idle_node_faults().map(|(node, _)| node));
    who.sort_unstable();
    who.dedup();
    let title = run.setup.spec.property_title(property.name);
    let template = "{Who} {who:counts|count} as faulty, although that changed no message; otherwise \
        “{title}” would be violated.";
    let fields = fields(&run.setup).nodes("who", &who).text("title", title);
    say(template, &fields).text
}

fn unstable(run: &Record) -> String {
    let fields = fields(&run.setup).number("count", run.leaders.elections);
    say("A {leader} took office {count} times.", &fields).text
}

fn deposed(run: &Record) -> Option<String> {
    let (old, _) = run.leaders.deposed.first()?;
    let template = "{Old} lost its office as the {leader} while it was running.";
    Some(say(template, &fields(&run.setup).node("old", *old)).text)
}

/// What the system did about a fault, in the words of its story.
fn reaction(evidence: &Evidence) -> Option<String> {
    let (at, some) = evidence.seen.reaction.as_ref()?;
    Some(t!("At {time}: {some}", time = since_start(*at), some))
}

/// The sentences about changes of leader, the most telling first.
pub(super) fn leader_changes(run: &Record) -> Vec<String> {
    let all = [failover(run), disturbance(run), deposed(run)];
    all.into_iter().flatten().collect()
}

fn disturbance(run: &Record) -> Option<String> {
    let found = run.leaders.disturbance?;
    let fields = fields(&run.setup)
        .node("who", found.stray)
        .node("old", found.leader)
        .number("round", found.round);
    let template = "{Who} reached {term} {round} while out of touch with {old}, which then had to \
        step down as the {leader}.";
    Some(say(template, &fields).text)
}

fn untested(run: &Record, index: usize) -> String {
    match run.faults.iter().find(|fault| fault.indices[0] == index) {
        Some(fault) => t!(
            "This run does not test {some}.",
            some = naming::faults(&run.setup, &[fault])
        ),
        None => t!("The script's fault never begins.").into(),
    }
}

pub(super) fn failover(run: &Record) -> Option<String> {
    let (change, changes) = (run.leaders.failover?, &run.leaders.changes);
    // A successor that was replaced in turn has not ended the trouble.
    let later = changes
        .last()
        .filter(|last| last.at > change.at && changes.len() > 1);
    let template = match later {
        Some(_) => {
            "The {leader} changed {count} times, last to {new} in {term} {round}[ of height {height}] at {time}."
        }
        None => {
            "{New} took over from {old} as the {leader}, in {term} {round}[ of height {height}] \
            at {time}[, in one of {count} such changes]."
        }
    };
    let change = later.unwrap_or(&change);
    let mut fields = change.named_in(fields(&run.setup).text("time", since_start(change.at)));
    if changes.len() > 1 {
        fields = fields.number("count", changes.len() as u64);
    }
    Some(say(template, &fields).text)
}

/// How near the run came to losing its quorum, if any voter was missing.
fn voters(run: &Record) -> Option<String> {
    // A voter that loses some of its messages is neither reachable nor absent.
    if run
        .acted()
        .any(|fault| fault.action.fault.name == names::OMIT)
    {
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
            .filter(move |fault| fault.is_traitor() && fault.has_acted == has_acted);
        all.filter_map(|fault| fault.action.args.fixed_node("node"))
    };
    let mut idle = Vec::from_iter(
        traitors(false).filter(|node| traitors(true).all(|traitor| traitor != *node)),
    );
    idle.sort_unstable();
    idle.dedup();
    let template = "{Who} {who:is|are} Byzantine, but never deviated.";
    (!idle.is_empty()).then(|| say(template, &fields(&run.setup).nodes("who", &idle)).text)
}

/// Names the two-faced traitors that found no occasion to equivocate.
fn withholding_traitors(run: &Record) -> Option<String> {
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
    let traitors = run.assumptions.byzantine;
    let behaviours = run
        .faults
        .iter()
        .filter_map(|fault| fault.action.args.name("behaviour"));
    let false_repliers = behaviours
        .filter(|behaviour| *behaviour == "corrupt-reply")
        .count() as u32;
    // It takes two correct nodes to disagree.
    let can_fork = !run.assumptions.safe() && !sizes.safe_with(traitors) && sizes.n - traitors >= 2;
    let template =
        if false_repliers >= run.assumptions.accepted_replies() && run.requests.answered > 0 {
            "But a client accepts a result from {weak:one node|# nodes that agree}, so \
            {traitors:a traitor|# traitors} could fool it."
        } else if can_fork {
            "But two quorums of {quorum} among {n} {many} may share only {overlap}, so \
            {traitors:a traitor|# traitors} could get two values decided."
        } else if !sizes.live_with(sizes.n - traitors) {
            "But a quorum of {quorum} among {n} {many} needs a traitor's vote, so \
            traitors that fall silent could stop all progress."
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
