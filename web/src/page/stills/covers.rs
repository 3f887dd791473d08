//! Generates the pictures of the course's front page, which show a run of each chapter and lab
//! without its text.
//!
//! A picture must not give away an answer. If the lesson has questions, its run is therefore shown
//! without faults, and well before the moment of any answer.

use super::{THUMBNAIL, element, file, replace_outdated};
use quorumscope_course::lesson::{Evaluation, Lesson, Step, Task};
use quorumscope_course::{labs, library};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::scenario::Scenario;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_session::present::Present;
use quorumscope_session::session::Session;
use std::cmp::Reverse;
use std::fs;
use std::ops::Range;
use std::rc::Rc;

/// How many instants of a run are tried.
const SAMPLES: u64 = 120;
/// For how many message delays a run is watched if no question is about it.
const DELAYS: u64 = 60;

/// The steps of a lesson, each with its runs.
type StepRuns = Vec<(Rc<Step>, Vec<Scenario>)>;

fn steps_of(lesson: &Lesson) -> StepRuns {
    let with_runs = |step: &Rc<Step>| (Rc::clone(step), step.scenarios().expect(&step.name));
    lesson.steps.iter().map(with_runs).collect()
}

/// Returns whether a step has an answer that a picture could give away.
fn has_secret_answer(step: &Step) -> bool {
    !matches!(step.task, Task::Read | Task::Goal(_))
}

/// Returns the main run of each of a lesson's steps. The runs of the system that the lesson uses
/// most come first.
fn candidates(steps: &StepRuns) -> Vec<&Scenario> {
    let mut runs = Vec::from_iter(steps.iter().filter_map(|(_, runs)| runs.first()));
    let systems = Vec::from_iter(runs.iter().map(|run| run.spec.name));
    let uses = |run: &Scenario| {
        systems
            .iter()
            .filter(|name| **name == run.spec.name)
            .count()
    };
    runs.sort_by_key(|run| Reverse(uses(run)));
    runs
}

/// Returns a time range in which a run gives no answer away. The range ends halfway to the earliest
/// answer about the run.
fn before_answers(steps: &StepRuns, run: &Scenario) -> Range<u64> {
    let questions = steps
        .iter()
        .filter(|(step, runs)| has_secret_answer(step) && runs.contains(run));
    let start_and_answer_times = questions.map(|(step, runs)| {
        let outcome = Evaluation::new(step, runs).finish().expect(&step.name);
        let evidence = outcome.evidence.map_or(outcome.stop, |moment| moment.at);
        (outcome.start.0, outcome.stop.min(evidence).0)
    });
    match start_and_answer_times.min_by_key(|(_, answer)| *answer) {
        Some((start, answer)) if start < answer => start..start.midpoint(answer),
        Some((_, answer)) => 0..answer / 2,
        None => 0..run.until.0.min(run.latency.sampled_mean().0 * DELAYS),
    }
}

/// Samples the range `times`, and returns the last instant that has the most messages in flight and
/// no violated property.
fn busiest(run: &Scenario, times: &Range<u64>) -> Present {
    let mut session = Session::open(run);
    let presents = (0..SAMPLES).map(|sample| {
        let elapsed = (times.end - times.start) * sample / SAMPLES;
        session.seek(Time(times.start + elapsed));
        session.continue_move(&mut || true);
        session.present(Span::ZERO)
    });
    presents
        .filter(|present| present.properties.iter().all(PropertyStatus::holds))
        .max_by_key(|present| present.flights.len())
        .expect("an instant before a violation")
}

/// Rounds the coordinates in an SVG picture to whole numbers. A small picture does not show the
/// fractions, and they are a large part of its download.
fn coarse(picture: &str) -> String {
    let mut pieces = Vec::from_iter(picture.split('"').map(str::to_owned));
    // After a split at the quotation marks, every odd piece is an attribute's value.
    for index in (1..pieces.len()).step_by(2) {
        let is_position = [" d=", " x=", " y=", " width=", " height=", " rx="]
            .iter()
            .any(|name| pieces[index - 1].ends_with(name));
        if is_position {
            pieces[index] = rounded(&pieces[index]);
        }
    }
    pieces.join("\"")
}

fn rounded(numbers: &str) -> String {
    let is_separator = |sign: char| sign == ' ' || sign.is_ascii_alphabetic();
    let round = |piece: &str| {
        let number = piece.trim_end_matches(is_separator);
        number.parse::<f32>().map_or_else(
            |_| piece.to_owned(),
            |value| format!("{}{}", value.round(), &piece[number.len()..]),
        )
    };
    numbers.split_inclusive(is_separator).map(round).collect()
}

fn picture(present: &Present) -> String {
    let layout = Layout::without_headline(THUMBNAIL, present);
    let scene = draw_stage(present, &layout, &StageView::still(present.now)).without_text();
    coarse(&element(&scene, "picture", THUMBNAIL))
}

#[test]
fn the_front_page_has_a_picture_of_a_run_of_each_lesson() {
    let mut shown: Vec<(&str, u16)> = Vec::new();
    let mut blocks = Vec::new();
    for curriculum in [library::course(), labs::course()] {
        for index in curriculum.reading_order() {
            let lesson = &curriculum.lessons[index].lesson;
            let steps = steps_of(lesson);
            let runs = candidates(&steps);
            // Chapters of one system differ at a glance if their runs differ in size.
            let look = |run: &Scenario| (run.spec.name, run.total_nodes());
            let fresh = runs.iter().find(|run| !shown.contains(&look(run)));
            let run = *fresh.or(runs.first()).expect(&lesson.id);
            shown.push(look(run));
            // A fault may be a step's secret, and its first effects may answer a question.
            let pictured = if lesson.steps.iter().any(|step| has_secret_answer(step)) {
                run.baseline()
            } else {
                run.clone()
            };
            let picture = picture(&busiest(&pictured, &before_answers(&steps, run)));
            assert!(!picture.contains("<text"), "{}", lesson.id);
            let system = run.spec.name;
            blocks.push(format!("<!-- {}: {system} -->\n{picture}", lesson.id));
        }
    }
    let all = blocks.join("\n\n") + "\n";
    let path = file("src/features/covers/pictures.html");
    if fs::read_to_string(&path).ok().as_ref() != Some(&all) {
        replace_outdated(&path, &all);
    }
}
