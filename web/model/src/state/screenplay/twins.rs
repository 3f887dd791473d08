//! The steps of a figure with two runs: a written account of both, or else each run's own steps.

use super::{Request, lead};
use crate::edit::twin::TwinRun;
use crate::narration::account;
use crate::narration::account::MAX_EVENTS;
use crate::run::conflict::Callouts;
use crate::run::session::point::{self, Point};
use crate::run::sorting::sorted_by_key;
use crate::run::spotlight::Spotlight;
use crate::view::figure::{LeadStep, TellingInstant, TwinSide};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{Account, Side, Step, Twins};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::times::with_rounded_times;
use quorumscope_engine::world::World;
use quorumscope_systems::accounts;
use std::rc::Rc;

/// What tells the runs apart in an inferred sentence.
const LETTERS: [&str; 2] = ["A", "B"];
/// The most characters of a sentence about both runs. Beyond that, the earlier point is a step.
const MAX_LENGTH: usize = 230;
/// The most steps that each run adds before its point.
const MAX_STEPS: usize = 3;

/// The steps of the run of a request and of its twin.
pub(super) async fn tell(request: &Request, twin: &TwinRun) -> TellingInstant {
    let is_authors = request.original.is_none();
    let has_notes = is_authors && account::of_notes(&request.run).is_some();
    let moment = request.moment.filter(|_| is_authors);
    let written = match has_notes || moment.is_some() {
        true => None,
        false => written([&request.run, &twin.scenario]).await,
    };
    let mut instant = match written {
        Some(instant) => instant,
        None if has_notes => of_notes(request.tell_alone().await, twin),
        None => {
            let mut alone = request.clone();
            alone.caption = None;
            let first = alone.tell_alone().await;
            // The twin of an annotated run has its notes, which were not written for it.
            let mut run = twin.scenario.unannotated();
            run.membership = twin.scenario.membership;
            let mut other = Request::of(Rc::new(run));
            other.moment = moment;
            let second = other.tell_alone().await;
            merged(&[first, second], &twin.titles, &request.run)
        }
    };
    if let Some(caption) = request.caption.as_deref().filter(|_| is_authors) {
        instant.sentence = caption.into();
    }
    instant
}

/// The steps of the first written account that fits two runs, in either order.
async fn written(runs: [&Scenario; 2]) -> Option<TellingInstant> {
    let all = accounts(runs[0].spec.name).iter();
    let proofs = Vec::from_iter(all.filter_map(|written| Some(written.twins?.1)));
    if proofs.is_empty() || runs[0].spec != runs[1].spec {
        return None;
    }
    for run in runs {
        if Point::End.replay(run).await?.events() > MAX_EVENTS {
            return None;
        }
    }
    let [first, second] = runs.map(point::recorded);
    let twins = proofs.iter().find_map(|proof| {
        proof([&*first, &*second]).or_else(|| {
            let mut swapped = proof([&*second, &*first])?;
            swapped.sides.reverse();
            Some(swapped)
        })
    })?;
    Some(of_written(twins, [&*first, &*second]))
}

fn of_written(twins: Twins, worlds: [&dyn World; 2]) -> TellingInstant {
    let Account {
        mut lead, point, ..
    } = twins.account;
    let spotlight = |step: &Step| Spotlight {
        nodes: step.nodes.clone(),
        messages: Vec::new(),
    };
    let spotlights = Vec::from_iter(lead.iter().chain([&point]).map(spotlight));
    let side = |side: Side| TwinSide {
        title: side.title,
        verdict: Some((side.holds, with_rounded_times(&side.verdict))),
        callouts: Callouts::Off,
        spotlights: spotlights.clone(),
    };
    for step in &mut lead {
        step.sentence = with_rounded_times(&step.sentence);
    }
    let steps = lead::of_twins(&lead, point.at, worlds);
    let sentence = with_rounded_times(&point.sentence);
    instant(steps, (point.at, &sentence), twins.sides.map(side))
}

/// An author's notes tell both runs.
fn of_notes(first: TellingInstant, twin: &TwinRun) -> TellingInstant {
    let side = |index: usize, callouts| TwinSide {
        title: twin.titles[index].clone(),
        verdict: None,
        callouts,
        spotlights: Vec::new(),
    };
    let sides = [side(0, first.callouts), side(1, Callouts::Any)];
    instant(first.lead, (first.at, &first.sentence), sides)
}

fn instant(
    lead: Vec<LeadStep>,
    (at, sentence): (Time, &str),
    sides: [TwinSide; 2],
) -> TellingInstant {
    TellingInstant {
        start: lead.first().map_or(Time::ZERO, |step| step.from),
        at,
        sentence: sentence.into(),
        callouts: sides[0].callouts,
        // The twin is the comparison.
        stands_alone: true,
        spotlight: Spotlight::default(),
        lead,
        sides: Some(Box::new(sides)),
    }
}

/// A step, with what it is about in each run that it tells.
type Told = (LeadStep, [Option<Spotlight>; 2]);

/// A sentence with the letters of the runs that it tells.
fn marked(sentence: &str, tells: [bool; 2]) -> String {
    match tells {
        [true, true] => t!("In both: {sentence}", sentence),
        [is_first, _] => format!("{}:\u{a0}{sentence}", LETTERS[usize::from(!is_first)]),
    }
}

/// The steps of both runs in the order of time. The figure rests at the later point.
fn merged(told: &[TellingInstant; 2], titles: &[String; 2], run: &Scenario) -> TellingInstant {
    let at = told[0].at.max(told[1].at);
    // The picture has the titles.
    let points = [0, 1].map(|side| {
        let sentence = &*told[side].sentence;
        let rest = sentence.strip_prefix(&titles[side]);
        rest.and_then(|rest| rest.strip_prefix(". "))
            .unwrap_or(sentence)
    });
    let own = [
        marked(points[0], [true, false]),
        marked(points[1], [false, true]),
    ];
    let mut sentence = match points[0] == points[1] {
        true => marked(points[0], [true; 2]),
        false => own.join(" "),
    };
    let mut steps = Vec::new();
    for (side, own) in told.iter().enumerate() {
        let latest = &own.lead[own.lead.len().saturating_sub(MAX_STEPS)..];
        for step in latest {
            add(&mut steps, side, step.clone());
        }
    }
    if sentence.chars().count() > MAX_LENGTH {
        let earlier = usize::from(told[1].at < told[0].at);
        let point = [Step::new(told[earlier].at, points[earlier])];
        for mut step in lead::of_notes(&point, at, run) {
            step.spotlight = told[earlier].spotlight.clone();
            add(&mut steps, earlier, step);
        }
        sentence.clone_from(&own[1 - earlier]);
    }
    let steps = sorted_by_key(steps, |(step, _)| step.from.0);
    let sides = [0, 1].map(|side| {
        let of_steps = steps
            .iter()
            .map(|(_, about)| about[side].clone().unwrap_or_default());
        let of_point = (told[side].at == at).then(|| told[side].spotlight.clone());
        TwinSide {
            title: format!("{}: {}", LETTERS[side], titles[side]),
            verdict: None,
            callouts: told[side].callouts,
            spotlights: of_steps.chain([of_point.unwrap_or_default()]).collect(),
        }
    });
    instant(in_turn(steps, at), (at, &sentence), sides)
}

/// Adds a step of one run. What both runs do at once is told once.
fn add(steps: &mut Vec<Told>, side: usize, mut step: LeadStep) {
    let spotlight = Some(std::mem::take(&mut step.spotlight));
    let is_same =
        |(other, _): &&mut Told| (other.from, &other.sentence) == (step.from, &step.sentence);
    match steps.iter_mut().find(is_same) {
        Some((_, about)) => about[side] = spotlight,
        None => {
            let mut about = [None, None];
            about[side] = spotlight;
            steps.push((step, about));
        }
    }
}

/// The steps with their letters, none of which reaches into the next.
fn in_turn(steps: Vec<Told>, end: Time) -> Vec<LeadStep> {
    let beginnings = Vec::from_iter(steps.iter().map(|(step, _)| step.from.min(end)));
    let step = |(index, (mut step, about)): (usize, Told)| {
        let next = beginnings.get(index + 1).copied().unwrap_or(end);
        step.from = beginnings[index];
        let last = Time(next.0.saturating_sub(1)).max(step.from);
        (step.at, step.end) = (step.at.min(last), step.end.min(last));
        step.sentence = marked(&step.sentence, about.map(|own| own.is_some())).into();
        step
    };
    Vec::from_iter(steps.into_iter().enumerate().map(step))
}
