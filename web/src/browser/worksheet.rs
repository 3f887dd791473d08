//! Executes the runs of a lesson's step for a printed worksheet.
//!
//! The worksheet needs the numbers that the step's text quotes, and a picture of each run. The work
//! is done in slices, so that it does not block the page.

use crate::browser::window::deadline;
use crate::browser::{image, parts, theme};
use gloo_timers::callback::Timeout;
use js_sys::Promise;
use quorumscope_course::lesson::{Evaluation, Figures, Outcome, Ruling, Step, Task};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::source::SourceError;
use quorumscope_model::study::Shared;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_session::session::Session;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

/// The milliseconds of work between two pauses.
const SLICE_MS: f64 = 20.0;
/// The size of the stage in a picture.
const SIZE: (f32, f32) = (560.0, 380.0);

/// What a worksheet shows of a step's runs.
#[derive(Default)]
pub(crate) struct WorksheetStep {
    /// The computed values that the question quotes.
    pub(crate) figures: Figures,
    /// The computed values that the explanation quotes; for a goal, from the author's solution.
    pub(crate) explanation_figures: Figures,
    /// The answer to a numeric question.
    pub(crate) number: Option<f64>,
    /// For a step that asks the student to accuse a node, the run and what its logs prove.
    pub(crate) case: Option<(Shared<Scenario>, Ruling)>,
    /// The caption and the image URL of each run on stage.
    pub(crate) pictures: Vec<(String, String)>,
    /// Why the runs could not be evaluated.
    pub(crate) error: Option<String>,
}

/// Evaluates a step. The pictures show the start of the step, or the moment of the answer if
/// `solved` is true.
pub(crate) async fn evaluate(step: &Rc<Step>, solved: bool) -> WorksheetStep {
    let result = try_evaluate(step, solved).await;
    result.unwrap_or_else(|error| WorksheetStep {
        error: Some(error.to_string()),
        ..WorksheetStep::default()
    })
}

async fn try_evaluate(step: &Rc<Step>, solved: bool) -> Result<WorksheetStep, SourceError> {
    // Load the missing systems one by one, until the step's scenarios can be parsed.
    let mut scenarios = loop {
        match step.scenarios() {
            Ok(scenarios) => break scenarios,
            Err(error) => match error.problem.absent {
                Some(absent) if parts::fetch(absent).await => {}
                _ => return Err(error),
            },
        }
    };
    // On a solved worksheet, the author's solution replaces the first run, if there is a solution.
    let original = finish(Evaluation::new(step, &scenarios)).await?;
    let mut explained = original.clone();
    if let Some(solution) = step.solution()?
        && solved
    {
        explained = finish(Evaluation::of_attempt(step, &solution)?).await?;
        scenarios[0] = solution;
    }
    let at = if solved || matches!(step.task, Task::Read) {
        explained.stop
    } else {
        original.start
    };
    let mut pictures = Vec::new();
    // A picture shows global state, which would spoil a question whose faults are hidden.
    if !scenarios.is_empty() && (solved || !step.hides_faults()) {
        for index in [0].into_iter().chain(step.beside()) {
            let url = picture(&scenarios[index], at).await;
            pictures.extend(url.map(|url| (step.runs[index].label.clone(), url)));
        }
    }
    Ok(WorksheetStep {
        figures: original.figures,
        explanation_figures: explained.figures,
        number: original.number,
        case: scenarios
            .into_iter()
            .next()
            .map(Shared::new)
            .zip(original.ruling),
        pictures,
        error: None,
    })
}

/// Runs an evaluation to its end, and lets the browser handle its events between slices.
async fn finish(mut evaluation: Evaluation) -> Result<Outcome, SourceError> {
    loop {
        let slice_end = deadline(SLICE_MS);
        evaluation.go_on(&mut || !slice_end.passed());
        match evaluation.result() {
            Some(result) => return result.clone(),
            None => pause().await,
        }
    }
}

/// Draws the stage at an instant in the light theme, and returns it as an image URL.
async fn picture(scenario: &Scenario, at: Time) -> Option<String> {
    let mut session = Session::open(scenario);
    session.seek(at);
    // A long seek is continued in slices.
    while session.busy() {
        pause().await;
        let slice_end = deadline(SLICE_MS);
        session.continue_move(&mut || !slice_end.passed());
    }
    let present = session.present(Span::ZERO);
    let layout = Layout::of(SIZE, &present);
    let scene = draw_stage(&present, &layout, &StageView::still(present.now));
    theme::with_light_theme(|| image::data_url(&scene, SIZE))
}

/// Lets the browser handle its events.
async fn pause() {
    let promise = Promise::new(&mut |resolve, _| {
        Timeout::new(0, move || drop(resolve.call0(&JsValue::NULL))).forget();
    });
    drop(JsFuture::from(promise).await);
}
