//! Narrates `Claim` events (the nodes' reports to the checkers) in each protocol's terminology.

use super::participants::Participants;
use super::{LineParts, Narrator, Tone};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{About, Claim, Label, Op};
use quorumscope_engine::model::spec::Sentences;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, Rendered, say};
use std::cmp::Ordering;

const RETURNS: &str = text!("The read returns {result}.");

/// Returns the applied value's name, or "nothing new" for a duplicate.
fn applied_value(narrator: &Narrator<'_>, label: &Label, ops: &[Op]) -> String {
    if ops.is_empty() && label.digest != 0 {
        text!("nothing new").into()
    } else {
        narrator.ops_name(ops)
    }
}

/// Describes a `Claim` reported by one or more nodes.
pub(super) fn describe(
    narrator: &Narrator<'_>,
    participants: &Participants,
    claim: &Claim,
    now: Time,
    paper: bool,
) -> LineParts {
    let sentences = &narrator.scenario.spec.sentences;
    let who = narrator.who(participants);
    let exact_label =
        |label: &Label| paper.then(|| narrator.about(About::Number, *label, &[], true));
    let spec = narrator.scenario.spec;
    let at = |label: &Label| spec.labelled(who.clone(), About::Number, *label);
    let (tone, line, why): (Tone, Rendered, Option<Rendered>) = match claim {
        Claim::Reached {
            stage,
            label,
            votes,
        } => {
            let stage = narrator.scenario.spec.stages.get(usize::from(*stage));
            let fields = at(label).number("votes", *votes);
            let line = say(stage.map_or("", |stage| stage.description), &fields);
            (Tone::Step, line, exact_label(label))
        }
        Claim::Applied { label, ops, .. } => {
            let value = applied_value(narrator, label, ops);
            let fields = at(label).text("value", value);
            let no_op = spec.sentences.applied_no_op.filter(|_| ops.is_empty());
            let line = say(no_op.unwrap_or(sentences.applied), &fields);
            (Tone::Good, line, exact_label(label))
        }
        Claim::StateTransferred { label } => {
            let line = say(sentences.took_over, &at(label));
            (Tone::Good, line, None)
        }
        Claim::RolledBack { to } => {
            let fields = match to {
                0 => who,
                to => who.number("slot", *to),
            };
            (Tone::Lost, say(sentences.rolled_back, &fields), None)
        }
        Claim::RoundChangeRequested { round, timed_out } => {
            let template = if *timed_out {
                sentences.gave_up
            } else {
                sentences.joined
            };
            let fields = who.number("round", *round);
            (Tone::Step, say(template, &fields), None)
        }
        Claim::Entered { round, leader } => {
            let fields = who.number("round", *round);
            let fields = fields.nodes("leader", leader.as_slice());
            // A leader that enters its own round may have a sentence of its own.
            let elected = spec
                .sentences
                .elected
                .filter(|_| participants.nodes == leader.as_slice());
            let line = say(elected.unwrap_or(sentences.entered), &fields);
            (Tone::Step, line, None)
        }
        Claim::Answered { op, .. } | Claim::Failed { op, .. } | Claim::Worked { op } => {
            operation(narrator, who, *op, claim)
        }
        Claim::Truncated { label } => (Tone::Lost, say(sentences.erased, &at(label)), None),
        Claim::SetClock { after, .. } => {
            let error = clock_error(narrator, *after, now);
            let line = describe_local_claim(sentences, who, claim);
            (Tone::Step, line, Some(error))
        }
        Claim::Suspects { .. } | Claim::Voted { .. } => (
            Tone::Step,
            describe_local_claim(sentences, who, claim),
            None,
        ),
    };
    (tone, line, why)
}

/// Narrates an operation's outcome, including a read's result.
fn operation(narrator: &Narrator<'_>, who: Fields<'_>, op: Op, claim: &Claim) -> LineParts {
    let (tone, template) = operation_template(&narrator.scenario.spec.sentences, claim);
    let operations = narrator.operations();
    let fields = who.text("op", operations.name(op));
    let Claim::Answered { by, result, .. } = *claim else {
        return (tone, say(template, &fields), None);
    };
    let read_result = operations.result(op, result);
    let why =
        read_result.map(|read_result| say(RETURNS, &narrator.fields().text("result", read_result)));
    (tone, say(template, &fields.number("by", by)), why)
}

/// Describes how far a clock that shows `reading` is from true time, which only the observer knows.
fn clock_error(narrator: &Narrator<'_>, reading: i64, now: Time) -> Rendered {
    let now = now.0.cast_signed();
    let template = match reading.cmp(&now) {
        Ordering::Less => text!("That leaves it {error} behind true time."),
        Ordering::Equal => text!("It now shows true time."),
        Ordering::Greater => text!("That leaves it {error} ahead of true time."),
    };
    let error = Span(reading.abs_diff(now)).to_string();
    say(template, &narrator.fields().text("error", error))
}

/// Describes a clock adjustment, a suspicion or a vote.
fn describe_local_claim(sentences: &Sentences, who: Fields<'_>, claim: &Claim) -> Rendered {
    match claim {
        Claim::SetClock { before, after, .. } => {
            let fields = who.text("by", Span(after.abs_diff(*before)).to_string());
            let back = (after < before).then_some(text!("back"));
            say(sentences.set_clock, &fields.maybe("back", back))
        }
        Claim::Voted { round, candidate } => {
            let fields = who.number("round", *round).node("node", *candidate);
            say(sentences.voted, &fields)
        }
        Claim::Suspects { node, on: true } => say(sentences.suspects, &who.node("node", *node)),
        Claim::Suspects { node, .. } => say(sentences.trusts, &who.node("node", *node)),
        _ => Rendered::default(),
    }
}

/// Returns the tone and the template for an operation that completed, failed or was processed.
const fn operation_template(sentences: &Sentences, claim: &Claim) -> (Tone, &'static str) {
    match claim {
        Claim::Failed { degraded: true, .. } => (Tone::Lost, sentences.degraded),
        Claim::Failed { .. } => (Tone::Lost, sentences.failed),
        Claim::Worked { .. } => (Tone::Step, sentences.worked),
        _ => (Tone::Good, sentences.answered),
    }
}
