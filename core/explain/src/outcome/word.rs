//! Puts an outcome into words: a short list of whole sentences, in a fixed order.
//!
//! First comes the result, with the witness of a violation. Then comes one sentence for each cause
//! or tolerated fault. The notes come last: the mechanism, the cost, what would have helped, and
//! caveats. Each sentence is one template, and none is put inside another, so each can be
//! translated alone.
//!
//! This module sees only records, and neither a simulation nor the script. A sentence that infers
//! something needs a law in `tests/tests/it/laws/`.

mod bottleneck;
mod contrasts;
mod failures;
mod faults;
mod figures;
mod held;
mod results;
mod settings;

use super::compare::causes::Scope;
use super::compare::diagnosis::Finding;
use super::compare::factors::Cause;
use super::compare::{Breach, Evidence};
pub(super) use super::explainer::scenario_fields as fields;
use super::figure::{Figure, VoterRoll};
use super::measure::voters::Outage;
use super::measure::{Fault, Record};
use super::{CauseSentence, Grade, Outcome, OutcomeKind, PastViolation};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultEffect;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, say};
pub(super) use results::in_whole_run;
use serde_json::json;

/// The sentences and the picture of an ending, while they are being gathered.
struct Draft {
    result: String,
    witness: Option<String>,
    causes: Vec<CauseSentence>,
    notes: Vec<String>,
    figure: Option<Figure>,
    dated: Dated,
}

impl Draft {
    const fn new(result: String, causes: Vec<CauseSentence>, dated: Dated) -> Self {
        Self {
            result,
            witness: None,
            causes,
            notes: Vec::new(),
            figure: None,
            dated,
        }
    }

    /// Appends sentences to the notes, except any that is empty or has been said already.
    fn add(&mut self, sentences: impl IntoIterator<Item = String>) {
        for sentence in sentences {
            let is_said = sentence == self.result
                || self.causes.iter().any(|cause| cause.text == sentence)
                || self.notes.contains(&sentence);
            if !sentence.is_empty() && !is_said {
                self.notes.push(sentence);
            }
        }
    }
}

/// The instant from which the result sentence is true.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Dated {
    /// From the deciding event.
    Turn,
    /// Once the last request has ended.
    Work,
    /// At the end of the run.
    End,
}

/// Turns the evidence about a run into its outcome.
pub(super) fn outcome(evidence: &Evidence) -> Outcome {
    let Evidence { run, finding, .. } = evidence;
    let kind = finding.kind();
    let mut draft = failures::draft(evidence).unwrap_or_else(|| held::draft(evidence));
    draft.add(limit(evidence));
    draft.add(given_up(evidence));
    draft.add(old_violation(evidence));
    draft.add(later_faults(evidence));
    draft.add(unconfirmed(evidence));
    // Gather the details that reports and the page need beside the sentences.
    let remedy = contrasts::chosen(evidence).filter(|_| kind.is_failure());
    let bottleneck = evidence.seen.bottleneck.as_ref().map(|measured| {
        let (name, sentence) = bottleneck::told(&run.setup, measured);
        let sentence = joined(&[&sentence, measured.overload.as_deref().unwrap_or_default()]);
        json!({ "kind": name, "node": measured.node, "says": sentence })
    });
    Outcome {
        kind,
        title: title(evidence),
        result: draft.result,
        witness: draft.witness,
        cause_sentences: draft.causes,
        notes: draft.notes,
        figure: draft.figure,
        quorums: (evidence.seen.own.as_ref()).and_then(|reason| reason.quorums.clone()),
        dated: draft.dated,
        causes: causes(evidence),
        remedy: remedy.map_or(Vec::new(), |contrast| contrast.removed.clone()),
        grade: Grade::of(finding, run),
        property: finding.property(run),
        is_confirmed: evidence.is_confirmed && !has_untested_causes(evidence),
        bottleneck,
        past_violation: past_violation(evidence),
    }
}

/// Returns the faults and settings that are blamed for a failure. Faults that never acted are left
/// out.
fn causes(evidence: &Evidence) -> Vec<Cause> {
    let kind = evidence.finding.kind();
    let contrasts = evidence.contrasts.iter().filter(|_| kind.is_failure());
    let mut causes = Vec::from_iter(contrasts.flat_map(|contrast| contrast.blamed.clone()));
    // Keep every setting, but only the actions of faults that have acted.
    causes.retain(|cause| {
        let Cause::Action(index) = cause else {
            return true;
        };
        evidence.run.acted().any(|fault| {
            // A restart with an intact disk ends a stall, and is no cause of it.
            let is_repaired =
                !fault.has_lost_state && !fault.is_traitor() && kind != OutcomeKind::Violated;
            if is_repaired {
                fault.indices[0] == *index
            } else {
                fault.indices.contains(index)
            }
        })
    });
    causes
}

/// Returns the outcome's title, which is more specific than its kind where the evidence allows.
fn title(evidence: &Evidence) -> String {
    let Evidence { run, finding, .. } = evidence;
    let title = match finding {
        Finding::Violated(property) => return violation(evidence, property),
        Finding::Stuck(_) | Finding::OutOfTime(_) if finding.property(run).is_some() => {
            t!("Liveness violated")
        }
        Finding::Stuck(_) if run.broken_client.is_some() => t!("Client failed"),
        Finding::RequestsFailed if run.requests.failed == run.requests.degraded => {
            t!("Fallbacks served")
        }
        Finding::Tolerated if run.leaders.is_unstable() => t!("No stable leader"),
        Finding::Tolerated if run.deposed().is_some() => {
            // A traitor is running too, so the title must make clear that a different leader is
            // meant.
            if run.acted().any(Fault::is_traitor) {
                t!("Honest leader replaced")
            } else {
                t!("Running leader replaced")
            }
        }
        // Longer timeouts only outlast the losses, which are the cause.
        Finding::TimeoutTooShort
            if is_due_to_loss(evidence)
                && !run.leaders.deposed.is_empty()
                && !run.is_unfinished =>
        {
            t!("Running leader replaced")
        }
        Finding::Tolerated if run.has_timed_out => t!("Requests timed out"),
        Finding::Unguaranteed(_) if evidence.seen.given_up.is_some() => t!("Violation by design"),
        Finding::NotAttacked(..) if !run.is_calm() => t!("A fault had no effect"),
        Finding::Excused(_) => t!("Violation excused"),
        Finding::Unchecked(_) => t!("Not checked"),
        _ if evidence.seen.is_staged => t!("Safe, with requests open"),
        _ => t(finding.kind().title()),
    };
    title.into()
}

/// Returns whether the failure is gone in a replay that lacks the faults which lose messages.
fn is_due_to_loss(Evidence { run, contrasts, .. }: &Evidence) -> bool {
    let loses = |record: &Record| record.assumptions.may_have(FaultEffect::Loss);
    let mut cures = contrasts.iter().filter(|contrast| contrast.is_cure);
    cures.any(|cure| match &cure.alone {
        Some(alone) => loses(alone),
        None => cure.scope != Scope::SettingsWithoutFaults && loses(run) && !loses(&cure.replay),
    })
}

/// Returns the title for a violated property. In a consensus protocol, the most severe property is
/// that decisions agree, and the title calls it safety.
pub(super) fn violation(evidence: &Evidence, property: &Property) -> String {
    let spec = evidence.run.setup.spec;
    let mut properties = spec.properties.iter();
    if evidence.explainer.is_consensus
        && properties.all(|other| other.severity <= property.severity)
    {
        return t!("Safety violated").into();
    }
    t!(
        "“{title}” violated",
        title = spec.property_title(property.name)
    )
}

/// Returns whether all faults that acted are given as causes, because there were too many to test.
fn has_untested_causes(evidence: &Evidence) -> bool {
    evidence.finding.kind().is_failure()
        && (evidence.contrasts.iter()).any(|contrast| contrast.may_have_bystanders)
}

/// Returns a caveat if the replays could not confirm the reason or its causes.
fn unconfirmed(evidence: &Evidence) -> Option<String> {
    if evidence.is_confirmed {
        has_untested_causes(evidence)
            .then(|| t!("It would take too many replays to tell which faults mattered.").into())
    } else {
        Some(t!("The run is too long for the replays that would confirm a reason.").into())
    }
}

/// Says that the ending leaves out the run's later faults, unless the sentence that counts the
/// requests already says so.
fn later_faults(Evidence { run, seen, .. }: &Evidence) -> Option<String> {
    (seen.has_later_faults && run.requests.asked == 0)
        .then(|| t!("This leaves out the faults and repairs that come later.").into())
}

fn since_start(time: Time) -> String {
    duration(time.since(Time::ZERO))
}

fn old_violation(Evidence { run, seen, .. }: &Evidence) -> Option<String> {
    let title = run.setup.spec.property_title(seen.old_violation?.name);
    Some(t!(
        "“{title}” is violated with or without this action.",
        title
    ))
}

fn given_up(Evidence { run, seen, .. }: &Evidence) -> Option<String> {
    let title = run.setup.spec.property_title(seen.given_up?.name);
    Some(t!(
        "“{title}” was violated, which this design accepts.",
        title
    ))
}

/// Says in one sentence what limits the throughput.
fn limit(Evidence { run, seen, .. }: &Evidence) -> Option<String> {
    let measured = seen.bottleneck.as_ref()?;
    let (_, sentence) = bottleneck::told(&run.setup, measured);
    Some(sentence)
        .filter(|sentence| !sentence.is_empty())
        .or_else(|| measured.overload.clone())
}

/// Joins the non-empty sentences into one text.
pub(super) fn joined(sentences: &[&str]) -> String {
    let mut sentences = sentences.to_vec();
    sentences.retain(|sentence| !sentence.is_empty());
    sentences.join(" ")
}

/// Says that a client has failed.
pub(super) fn broken_client(
    scenario: &Scenario,
    client: super::measure::voters::BrokenClient,
) -> String {
    let template = if client.is_down {
        "{Client} is down, so it sends and receives nothing."
    } else if client.is_paused {
        "{Client} is paused, so it takes no response."
    } else {
        "{Client} is cut off, so it gets no response."
    };
    say(template, &fields(scenario).node("client", client.node)).text
}

fn roll_fields<'a>(run: &'a Record, roll: &VoterRoll) -> Fields<'a> {
    fields(&run.setup)
        .number("count", roll.answering() as u64)
        .number("n", roll.members.len() as u64)
        .number("quorum", roll.needed as u64)
}

fn outage_fields<'a>(run: &'a Record, outage: &Outage) -> Fields<'a> {
    fields(&run.setup)
        .number("count", outage.votes as u64)
        .number("n", outage.roll.members.len() as u64)
        .number("quorum", outage.roll.needed as u64)
        .text("time", since_start(outage.from))
        .text("end", since_start(outage.to))
}

/// Returns the run's violation in the past tense, for endings that do not report it as it happens.
fn past_violation(evidence: &Evidence) -> Option<PastViolation> {
    let breach = evidence.seen.violation?;
    let from = match evidence.finding {
        // Conflicting decisions stay in conflict, so their witness never becomes outdated.
        Finding::Violated(_) if evidence.explainer.is_consensus => return None,
        Finding::Violated(_) => breach.outdated?,
        _ => breach.at,
    };
    Some(PastViolation {
        from,
        sentence: violation_sentence(&evidence.run, breach),
    })
}

fn violation_sentence(run: &Record, breach: Breach) -> String {
    let title = run.setup.spec.property_title(breach.property.name);
    let time = since_start(breach.at);
    t!("“{title}” was violated at {time}.", title, time)
}

/// Says that too few correct voters are left, if the votes of traitors could make up for them.
fn needs_traitor(run: &Record) -> Option<String> {
    let roll = (run.roll.as_ref()).filter(|roll| roll.is_short() && run.has_votes)?;
    let template = "In the end, only {count} of {n} {many} {count:is|are} correct and reachable, so \
        a quorum of {quorum} needs a traitor's vote.";
    Some(say(template, &roll_fields(run, roll)).text)
}

/// Says which assumption of a property the run breaks, if any.
fn broken_assumption(run: &Record, property: &Property) -> Option<String> {
    Some(run.assumptions.guarantee(property).why_not()?.into())
}
