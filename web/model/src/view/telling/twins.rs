//! Finds the steps of a figure with two runs.
//!
//! If there is a written account of both runs, or the author has written notes, those become the
//! steps. Otherwise each run gets its own account, and the two are merged in order of time, with
//! the letters A and B to tell the runs apart.

use super::{Request, at_moment, on_stage, paced};
use crate::edit::twin::TwinRun;
use crate::view::figure::{KeyInstant, LeadStep, TwinSide};
use quorumscope_engine::base::sorted::sorted_by_key;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{Account, AccountStep, Callouts, Side, Twins};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::times::with_rounded_times;
use quorumscope_explain::account;
use quorumscope_session::spotlight::Spotlight;

/// The letters that tell the runs apart in an inferred sentence.
const LETTERS: [&str; 2] = ["A", "B"];
/// The maximum number of characters in a sentence about both runs.
///
/// If the sentence would be longer, one run's point becomes an earlier step: the point without a
/// violation, or otherwise the earlier point.
const MAX_LENGTH: usize = 230;
/// The maximum number of steps that each run contributes before its point.
const MAX_STEPS: usize = 3;

/// Finds the steps of the requested run and of its twin.
pub(super) async fn find_steps(request: &Request, twin: &TwinRun) -> KeyInstant {
    let is_authors = request.original.is_none();
    let has_notes = is_authors && !request.run.notes().is_empty();
    let moment = request.moment.filter(|_| is_authors);
    if !has_notes
        && moment.is_none()
        && let Some(twins) = account::twins([&request.run, &twin.scenario]).await
    {
        return of_written(twins, &request.run);
    }
    let first_account = request.account().await;
    let first = KeyInstant::of_account(&first_account, &request.run);
    if has_notes {
        return of_notes(first, twin);
    }
    // The twin of an annotated run inherits notes that were not written for it, so remove them.
    let second = on_stage(&twin.scenario.without_commentary(), at_moment(moment)).await;
    let has_violation = [first_account.has_violation, second.has_violation];
    let second = KeyInstant::of_account(&second, &twin.scenario);
    merged(&[first, second], has_violation, &twin.titles, &request.run)
}

/// Builds the steps from a written account of both runs.
fn of_written(twins: Twins, run: &Scenario) -> KeyInstant {
    let Account { lead, point, .. } = twins.account;
    let spotlights = Vec::from_iter(lead.iter().chain([&point]).map(Spotlight::of));
    let side = |side: Side| TwinSide {
        title: side.title,
        verdict: Some((side.holds, with_rounded_times(&side.verdict))),
        callouts: Callouts::Off,
        spotlights: spotlights.clone(),
    };
    let steps = paced(&lead, point.at, run.latency.sampled_mean());
    instant(steps, point.at, &point.sentence, twins.sides.map(side))
}

/// Builds the steps from an author's notes, which tell both runs.
fn of_notes(first: KeyInstant, twin: &TwinRun) -> KeyInstant {
    let side = |index: usize, callouts| TwinSide {
        title: twin.titles[index].clone(),
        verdict: None,
        callouts,
        spotlights: Vec::new(),
    };
    let sides = [side(0, first.callouts), side(1, Callouts::Any)];
    instant(first.lead, first.at, &first.sentence, sides)
}

fn instant(lead: Vec<LeadStep>, at: Time, sentence: &str, sides: [TwinSide; 2]) -> KeyInstant {
    KeyInstant {
        start: lead.first().map_or(Time::ZERO, |step| step.from),
        at,
        sentence: sentence.into(),
        callouts: sides[0].callouts,
        // The twin is the comparison, so no other comparison follows.
        stands_alone: true,
        spotlight: Spotlight::default(),
        lead,
        sides: Some(Box::new(sides)),
        table: None,
    }
}

/// A step, with what it is about in each run that it tells.
type TwinStep = (LeadStep, [Option<Spotlight>; 2]);

/// Prefixes a sentence with the letter of the run that it tells, or with "In both".
fn marked(sentence: &str, tells: [bool; 2]) -> String {
    match tells {
        [true, true] => t!("In both: {sentence}", sentence),
        [is_first, _] => format!("{}:\u{a0}{sentence}", LETTERS[usize::from(!is_first)]),
    }
}

/// Merges the steps of both runs in order of time. The figure rests at the later of the two points.
fn merged(
    instants: &[KeyInstant; 2],
    violates: [bool; 2],
    titles: &[String; 2],
    run: &Scenario,
) -> KeyInstant {
    let at = instants[0].at.max(instants[1].at);
    let points = [0, 1].map(|side| &*instants[side].sentence);
    let own = [
        marked(points[0], [true, false]),
        marked(points[1], [false, true]),
    ];
    let mut sentence = if points[0] == points[1] {
        marked(points[0], [true; 2])
    } else {
        own.join(" ")
    };
    let mut steps = Vec::new();
    for (side, own) in instants.iter().enumerate() {
        // Keep the first step, which is the cause, and the last steps, which lead to the point.
        let skipped = own.lead.len().saturating_sub(MAX_STEPS);
        let latest = own.lead.iter().skip(1 + skipped);
        for step in own.lead.first().into_iter().chain(latest) {
            add(&mut steps, side, step.clone());
        }
    }
    // The sentence about both points is too long, so the less important point becomes a step of its
    // own.
    if sentence.chars().count() > MAX_LENGTH {
        let weight = |side: usize| (violates[side], instants[side].at);
        let lesser_side = usize::from(weight(1) < weight(0));
        let point = [AccountStep::new(
            instants[lesser_side].at,
            points[lesser_side],
        )];
        for mut step in paced(&point, at, run.latency.sampled_mean()) {
            step.spotlight = instants[lesser_side].spotlight.clone();
            add(&mut steps, lesser_side, step);
        }
        sentence.clone_from(&own[1 - lesser_side]);
    }
    let steps = sorted_by_key(steps, |(step, _)| step.from.0);
    let sides = [0, 1].map(|side| {
        let of_steps = steps
            .iter()
            .map(|(_, about)| about[side].clone().unwrap_or_default());
        let of_point = (instants[side].at == at).then(|| instants[side].spotlight.clone());
        TwinSide {
            title: format!("{}: {}", LETTERS[side], titles[side]),
            verdict: None,
            callouts: instants[side].callouts,
            spotlights: of_steps.chain([of_point.unwrap_or_default()]).collect(),
        }
    });
    instant(in_turn(steps, at), at, &sentence, sides)
}

/// Adds a step of one run. A step that both runs take at the same time is told only once.
fn add(steps: &mut Vec<TwinStep>, side: usize, mut step: LeadStep) {
    let spotlight = Some(std::mem::take(&mut step.spotlight));
    let is_same =
        |(other, _): &&mut TwinStep| (other.from, &other.sentence) == (step.from, &step.sentence);
    match steps.iter_mut().find(is_same) {
        Some((_, spotlights)) => spotlights[side] = spotlight,
        None => {
            let mut spotlights = [None, None];
            spotlights[side] = spotlight;
            steps.push((step, spotlights));
        }
    }
}

/// Adds the runs' letters to the steps, and shortens each step so that it does not reach into the
/// next.
fn in_turn(steps: Vec<TwinStep>, end: Time) -> Vec<LeadStep> {
    let beginnings = Vec::from_iter(steps.iter().map(|(step, _)| step.from.min(end)));
    let step = |(index, (mut step, spotlights)): (usize, TwinStep)| {
        let next = beginnings.get(index + 1).copied().unwrap_or(end);
        step.from = beginnings[index];
        let latest = Time(next.0.saturating_sub(1)).max(step.from);
        (step.at, step.end) = (step.at.min(latest), step.end.min(latest));
        step.sentence = marked(
            &step.sentence,
            spotlights.map(|spotlight| spotlight.is_some()),
        )
        .into();
        step
    };
    Vec::from_iter(steps.into_iter().enumerate().map(step))
}
