//! Runs the introductory tour.
//!
//! The tour keeps no progress, and its results are precomputed. This keeps its download small.
//! Nothing here may call the grading, the queries or [`Step::scenarios`], because their code would
//! then join the tour's download.

use super::pages;
use crate::action::{Change, tour_step};
use crate::state::State;
use crate::state::lesson::Runner;
use crate::state::lesson::screen;
use crate::state::lesson::staging;
use crate::study::{CourseAction, CoursePage, Phase, Section, Shared, Study};
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::Step;
use quorumscope_course::library::TOUR;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::source::SourceError;
use std::rc::Rc;

/// Returns the prebuilt tour, or `None` if the tour must be downloaded first.
/// [`CourseAction::Retry`] is dispatched after the download.
type TourSource = fn() -> Option<Curriculum>;

/// The runner for the tour's steps, which looks up their results instead of evaluating them.
struct Precomputed;

impl Runner for Precomputed {
    fn stage(&self, state: &mut State, step: &Rc<Step>, scenarios: &[Scenario], _: bool) {
        staging::stage_runs(state, step, scenarios, true);
        if let Some(outcome) = step.precomputed_outcome(None) {
            staging::begin_step(state, step, outcome);
        }
    }

    fn scenarios(&self, step: &Step, choice: usize) -> Result<Vec<Scenario>, SourceError> {
        step.precomputed_scenarios(Some(choice))
    }

    fn evaluate(&self, state: &mut State, step: &Rc<Step>) {
        state.update_study(|study| {
            if matches!(study.phase, Phase::Evaluating(_)) {
                study.runs.attempt = step
                    .precomputed_outcome(Some(study.runs.choice))
                    .map(Shared::new);
            }
        });
    }
}

fn is_in_tour(state: &State) -> bool {
    state.ui.place.study.as_ref().is_some_and(Study::is_tour)
}

/// Returns whether an action opens the tour, or comes from one of the tour's screens.
pub(super) fn is_for_tour(state: &State, action: &CourseAction) -> bool {
    use CourseAction::{GoTo, Open, OpenFullPage, Prepare, Retry, Try};
    match action {
        Open(_) | Prepare(_) | Try(_) | OpenFullPage | GoTo(Section::Explore) => is_in_tour(state),
        Retry => state
            .workspaces
            .wanted
            .as_ref()
            .and_then(tour_step)
            .is_some(),
        _ => tour_step(action).is_some(),
    }
}

/// Applies an action of the tour. Returns false if the action is not meant for the tour.
pub fn apply_in_tour(state: &mut State, action: &CourseAction, source: TourSource) -> bool {
    if !is_for_tour(state, action) {
        return false;
    }
    let wanted = match action {
        CourseAction::Retry => state.workspaces.wanted.clone(),
        CourseAction::Find(..) | CourseAction::Follow(_) => Some(action.clone()),
        CourseAction::Open(CoursePage::Step(_, index)) => {
            Some(CourseAction::Find(TOUR.into(), index + 1))
        }
        _ => None,
    };
    match wanted {
        Some(wanted) => _ = open_tour(state, wanted, source),
        None => screen::apply_in_screen(state, action, &Precomputed),
    }
    true
}

/// Does one frame's work for the tour, if the tour is open.
pub fn advance_tour(state: &mut State) {
    if is_in_tour(state) {
        screen::advance_screen(state, &Precomputed);
    }
}

/// Opens the requested step of the tour, or the nearest step that exists. Returns `None` if the
/// tour must be downloaded first.
fn open_tour(state: &mut State, wanted: CourseAction, source: TourSource) -> Option<()> {
    let step_number = tour_step(&wanted)?;
    let is_return = matches!(wanted, CourseAction::Follow(_));
    state.workspaces.wanted = Some(wanted);
    let mut study = Study::new(Shared::new(source()?));
    let step_count = study.curriculum.lessons[0].lesson.steps.len();
    // Step numbers count from 1, and the number 0 also leads to the first step.
    study.page = CoursePage::Step(0, step_number.clamp(1, step_count) - 1);
    let step = Rc::clone(study.step()?);
    match step.precomputed_scenarios(None) {
        Ok(scenarios) => pages::enter(
            state,
            study,
            Some((step, scenarios)),
            is_return,
            &Precomputed,
        ),
        Err(error) => state.load_then(
            error.problem.absent?,
            Change::Study(CourseAction::Retry).into(),
        ),
    }
    Some(())
}
