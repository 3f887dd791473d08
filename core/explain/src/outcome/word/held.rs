//! Drafts the ending of a run that has done its work.
//!
//! After the result and the faults, the ending explains how the system withstood those faults, for
//! example by a change of leader or with a quorum to spare. Caveats follow if the good result
//! proves less than it seems to: a fault had no effect, a property was not checked, or theory gives
//! no guarantee.

use super::contrasts::{causes, replay};
use super::{
    CauseSentence, Dated, Draft, broken_assumption, fields, limit, needs_traitor, outage_fields,
    results, roll_fields, since_start,
};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::bottleneck::Limit;
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::figure::Figure;
use crate::outcome::measure::Record;
use crate::outcome::measure::voters::Outage;
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::fault::names;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::event_log::ActionWarning;

/// Drafts the ending of a run whose finding is not a failure.
pub(super) fn draft(evidence: &Evidence) -> Draft {
    let Evidence {
        run, finding, seen, ..
    } = evidence;
    if let Finding::NotAttacked(index, warning) = finding {
        return not_attacked(evidence, *index, warning);
    }
    if let Some(holdup) = &run.voters.holdup {
        return held_up(evidence, holdup);
    }
    let is_normal = matches!(finding, Finding::Normal);
    // A system without requests states its result in its own reason.
    let reason = seen.own.as_ref().filter(|_| run.requests.asked == 0);
    let result = (reason.map(|reason| reason.fact.clone()))
        .or_else(|| results::timed(evidence).filter(|_| is_normal))
        .unwrap_or_else(|| results::achieved(evidence));
    let is_done = run.requests.asked > 0 && run.requests.open() == 0;
    let dated = if is_done && !run.leaders.is_unstable() {
        Dated::Work
    } else {
        Dated::End
    };
    let mut draft = Draft::new(result, causes(evidence), dated);
    draft.figure = figure(evidence);
    let has_bottleneck = (seen.bottleneck.as_ref())
        .is_some_and(|bottleneck| !matches!(bottleneck.limit, Limit::Unknown));
    // Without any fault, the bottleneck is what has caused the times of the result.
    if is_normal && has_bottleneck {
        (draft.causes).extend(limit(evidence).map(CauseSentence::timeless));
    }
    add_mechanism(&mut draft, evidence);
    draft.add(replay(evidence));
    draft.add(results::open_requests(run));
    add_caveats(&mut draft, evidence);
    draft
}

/// Adds the sentences that say how the system withstood its faults.
fn add_mechanism(draft: &mut Draft, evidence: &Evidence) {
    let Evidence {
        run, finding, seen, ..
    } = evidence;
    if matches!(finding, Finding::Tolerated) && run.leaders.is_unstable() {
        draft.add([unstable(run)]);
        draft.add(disturbance(run));
        return;
    }
    // Beyond the bound, the system's own argument would explain a safety that is not there.
    let is_lucky = matches!(finding, Finding::Unguaranteed(_)) && possible_attack(run).is_some();
    if let Some(reason) = seen.own.as_ref().filter(|_| !is_lucky) {
        // What a traitor did is already listed among the causes.
        draft.add(reason.traitors.is_empty().then(|| reason.fact.clone()));
        draft.add([reason.cause.clone(), reason.details.clone()]);
    }
    // Any other reason of a system may itself be about a change of leader.
    let is_of_attack = (seen.own.as_ref())
        .is_some_and(|reason| !reason.traitors.is_empty() || reason.figure.is_some());
    if draft.notes.is_empty() || is_of_attack || run.deposed().is_some() {
        draft.add(leader_change(run));
    }
    if draft.notes.is_empty() && matches!(finding, Finding::Tolerated) {
        draft.add(voters(run));
    }
    draft.add(seen.coping.iter().map(|summary| String::from(t(summary))));
}

/// Adds the sentences that say why the good result proves less than it seems to.
fn add_caveats(draft: &mut Draft, evidence: &Evidence) {
    let Evidence { run, finding, .. } = evidence;
    if let Finding::Excused(property) = finding {
        draft.add([excused(run, property)]);
        return;
    }
    draft.add(idle_traitors(run));
    match finding {
        Finding::TooLate => {
            draft.add([t!("The work was done before any fault had an effect.").into()]);
        }
        // The title says that requests timed out, and the result does not count a program's requests.
        Finding::Tolerated if run.has_timed_out => {
            draft.add([t!("Some requests timed out, which is not a violation.").into()]);
        }
        Finding::Unguaranteed(property) => draft.add(unguaranteed(run, *property)),
        Finding::Unchecked(Some((property, reason))) => {
            let some = run.setup.spec.property_title(property.name);
            draft.add([t!("“{some}” was not checked.", some), reason.clone()]);
        }
        Finding::Unchecked(None) if !run.voters.is_partial => {
            draft.add([t!("No property could be checked.").into()]);
        }
        _ => {}
    }
}

/// Drafts the ending of a run whose work waited until the correct voters alone were a quorum again.
fn held_up(evidence: &Evidence, holdup: &Outage) -> Draft {
    let fields = outage_fields(&evidence.run, holdup);
    let result = say("The work had to wait from {time} to {end}.", &fields).text;
    let mut draft = Draft::new(result, causes(evidence), Dated::Turn);
    draft.figure = Some(Figure::Roll(holdup.roll.clone()));
    let shortage = "At worst, only {count} of {n} {many} {count:was|were} correct and reachable, but \
        a quorum needs {quorum}.";
    draft.add([say(shortage, &fields).text, results::achieved(evidence)]);
    draft.add(replay(evidence));
    add_caveats(&mut draft, evidence);
    draft
}

/// Returns the system's own picture, or else a picture of the voters when they were fewest.
fn figure(
    Evidence {
        run, finding, seen, ..
    }: &Evidence,
) -> Option<Figure> {
    let is_tolerated = matches!(finding, Finding::Tolerated);
    let roll = run.voters.worst.clone();
    let roll = roll.filter(|roll| !(is_tolerated && roll.is_short()));
    let system_figure = seen.own.as_ref().and_then(|reason| reason.figure.clone());
    system_figure.or(roll.map(Figure::Roll))
}

/// Drafts the ending of a run in which the fault at `index` of the script had no effect.
fn not_attacked(evidence: &Evidence, index: usize, warning: &str) -> Draft {
    let run = &evidence.run;
    let mut draft = Draft::new(results::achieved(evidence), causes(evidence), Dated::End);
    draft.figure = run.voters.worst.clone().map(Figure::Roll);
    let fault = run.faults.iter().find(|fault| fault.indices[0] == index);
    let idle_traitors = idle_traitors(run);
    let (idle_sentence, why) = match fault {
        Some(fault) if fault.is_traitor() && idle_traitors.is_some() => {
            let need = no_effect::need(run.setup.spec.name, &fault.action);
            (idle_traitors.clone(), need.map(|need| t(need).into()))
        }
        Some(fault) => {
            let node = fault.action.args.fixed_node("node");
            let fields = (fields(&run.setup).nodes("who", node.as_slice()))
                .text("title", fault.action.fault.title)
                .text("time", since_start(fault.action.at));
            let template = "The fault “{title}”[ of {who}] at {time} had no effect.";
            // The most common warning would only repeat that sentence.
            let why = (warning != ActionWarning::NoMessage.why()).then(|| warning.into());
            (Some(say(template, &fields).text), why)
        }
        None => {
            let idle_sentence = t!("A fault of the script never began.").into();
            (Some(idle_sentence), Some(warning.into()))
        }
    };
    draft
        .causes
        .extend(idle_sentence.map(CauseSentence::timeless));
    draft.add(why);
    draft.add(idle_traitors);
    draft
}

/// Says that theory gives no guarantee for a property, or for the run as a whole, and why.
fn unguaranteed(run: &Record, property: Option<&Property>) -> Vec<String> {
    let attack = possible_attack(run);
    if let Some(property) = property.filter(|_| attack.is_none()) {
        let some = run.setup.spec.property_title(property.name);
        let caveat = t!(
            "“{some}” was not violated in this run, but theory does not guarantee it under these conditions.",
            some
        );
        return Vec::from_iter([caveat].into_iter().chain(broken_assumption(run, property)));
    }
    // Give the most specific reason: a possible attack, a shortage of voters, or the bound itself.
    let shortage = || {
        let roll = run.roll.as_ref().filter(|roll| roll.is_short())?;
        let template = "In the end, only {count} of {n} {many} {count:is|are} correct and reachable, \
            so further work would lack a quorum of {quorum}.";
        needs_traitor(run).or_else(|| Some(say(template, &roll_fields(run, roll)).text))
    };
    let bound = || run.bound.as_ref().map(|bound| bound.description.clone());
    let caveat = t!("Theory does not guarantee such a result here.").into();
    let why = attack.or_else(shortage).or_else(bound);
    Vec::from_iter([caveat].into_iter().chain(why))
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
    say("A new {leader} took office {count} times.", &fields).text
}

fn deposed(run: &Record) -> Option<String> {
    let (old, _) = run.leaders.deposed.first()?;
    let template = "{Old} was replaced as the {leader}, although it was running.";
    Some(say(template, &fields(&run.setup).node("old", *old)).text)
}

/// Describes the most informative change of leader.
pub(super) fn leader_change(run: &Record) -> Vec<String> {
    let mut sentences = failover(run);
    if sentences.is_empty() {
        sentences.extend(disturbance(run));
    }
    // The title then speaks of a running leader that was replaced, so the ending must name it.
    if sentences.is_empty() || run.deposed().is_some() && run.leaders.disturbance.is_none() {
        sentences.extend(deposed(run));
    }
    sentences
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

/// Says who has replaced a faulty leader. If there were several changes, counts them and describes
/// the last.
pub(super) fn failover(run: &Record) -> Vec<String> {
    let Some(first_failover) = &run.leaders.failover else {
        return Vec::new();
    };
    let changes = &run.leaders.changes;
    let (change, templates): (_, &[&str]) = match &changes[..] {
        [] | [_] => (
            first_failover,
            &[
                "{New} took over from {old} as the {leader}[ of block {height}], in {term} {round} \
                at {time}.",
            ],
        ),
        [_, last] => (last, &["The {leader} was replaced twice.", LAST_CHANGE]),
        [.., last] => (
            last,
            &["The {leader} was replaced {count} times.", LAST_CHANGE],
        ),
    };
    let fields = (change.named_in(fields(&run.setup)))
        .text("time", since_start(change.at))
        .number("count", changes.len() as u64);
    Vec::from_iter(templates.iter().map(|template| say(template, &fields).text))
}

const LAST_CHANGE: &str =
    "The last to take over was {new}[, for block {height}], in {term} {round} at {time}.";

/// Says how near the run came to losing its quorum, if any voter was missing.
fn voters(run: &Record) -> Option<String> {
    // A voter that loses some of its messages is neither reachable nor absent.
    if run
        .acted()
        .any(|fault| fault.action.fault.name == names::OMIT)
    {
        return None;
    }
    // A shortage that no work had to wait for explains nothing.
    let roll = run.voters.worst.as_ref().filter(|roll| !roll.is_short())?;
    let template = "At worst, {count} of {n} {many} {count:was|were} correct and reachable, \
        enough for a quorum of {quorum}.";
    (roll.answering() < roll.members.len()).then(|| say(template, &roll_fields(run, roll)).text)
}

/// Names the traitors that count towards the bound although they did nothing.
fn idle_traitors(run: &Record) -> Option<String> {
    let traitors = |has_acted| {
        let matching = run
            .faults
            .iter()
            .filter(move |fault| fault.is_traitor() && fault.has_acted == has_acted);
        matching.filter_map(|fault| fault.action.args.fixed_node("node"))
    };
    let mut idle = Vec::from_iter(
        traitors(false).filter(|node| traitors(true).all(|traitor| traitor != *node)),
    );
    idle.sort_unstable();
    idle.dedup();
    let template = "{Who} {who:was set up as a traitor and counts|were set up as traitors and count} \
        as faulty, but followed the protocol in this run.";
    (!idle.is_empty()).then(|| say(template, &fields(&run.setup).nodes("who", &idle)).text)
}

/// Says what the run's traitors could do with its quorum sizes, if the run exceeds a bound such as
/// n ≥ 3f + 1.
fn possible_attack(run: &Record) -> Option<String> {
    run.exceeded_bound()
        .filter(|bound| bound.threshold.is_some())?;
    let sizes = run.setup.quorums().filter(|sizes| sizes.overlap() > 0)?;
    let traitors = run.assumptions.byzantine;
    let behaviours = run
        .faults
        .iter()
        .filter_map(|fault| fault.action.args.name("behaviour"));
    let false_repliers = behaviours
        .filter(|behaviour| *behaviour == "corrupt-reply")
        .count() as u32;
    // A fork needs two correct nodes that can disagree.
    let can_fork = !run.assumptions.safe() && !sizes.safe_with(traitors) && sizes.n - traitors >= 2;
    // Name the first attack that is possible: fooling a client, forking, or stopping progress.
    let template =
        if false_repliers >= run.assumptions.accepted_replies() && run.requests.answered > 0 {
            "A client accepts a result from {weak:one node|# nodes that agree}, so \
            {traitors:a traitor|# traitors} could fool it."
        } else if can_fork {
            "Two quorums of {quorum} among {n} {many} may share only {overlap}, so \
            {traitors:a traitor|# traitors} could get two values decided."
        } else if !sizes.live_with(sizes.n - traitors) {
            "A quorum of {quorum} among {n} {many} needs a traitor's vote, so \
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
