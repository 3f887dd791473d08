//! Opens a page of the course, either afresh or as the visitor left it.
//!
//! `open_page` first makes sure that the lesson and its systems have been downloaded. `enter` then
//! leaves the current page and fills the stage. If the visitor has been to the step before and
//! nothing has changed since, the step's saved workspace is resumed instead of being set up again.

use super::{Course, Evaluated, edited};
use crate::action::Change;
use crate::state::State;
use crate::state::dialog_links;
use crate::state::history::{self, Bookmarks};
use crate::state::lesson::Runner;
use crate::state::lesson::screen;
use crate::state::workspace::{self, Visit};
use crate::study::{CourseAction, CoursePage, Phase, Shared, StepRuns, Study};
use crate::ui::Panel;
use quorumscope_course::lesson::Screen;
use quorumscope_course::lesson::Step;
use quorumscope_course::prebuilt;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::missing_systems;
use quorumscope_session::playback::{Pause, PlaybackCommand};
use quorumscope_systems::Absent;
use std::rc::Rc;

/// Returns what must be loaded before the program that was submitted for the open lab step can run.
fn absent_for_submitted(study: &Study) -> Option<Absent> {
    let step = study.step().filter(|step| step.is_lab())?;
    let run = study.progress.steps.get(&step.name)?.run.as_ref()?;
    missing_systems(&format!("#s={run}")).first().copied()
}

/// Returns `page` if it exists, and otherwise the nearest page that does.
fn nearest_page(study: &Study, page: CoursePage) -> CoursePage {
    let lessons = &study.curriculum.lessons;
    match (page, page.lesson().and_then(|index| lessons.get(index))) {
        (_, None) if study.is_single() => CoursePage::Introduction(0),
        (_, None) => CoursePage::Contents,
        (CoursePage::Step(lesson, step), Some(entry)) if step >= entry.lesson.steps.len() => {
            CoursePage::Recap(lesson)
        }
        _ => page,
    }
}

/// Returns whether a step is still as the visitor left it, with the same lessons, learner, record
/// and given run.
fn is_unchanged(earlier: &Study, current: &Study, step: &Step, given: &Scenario) -> bool {
    let earlier_progress = &earlier.progress;
    let progress = &current.progress;
    earlier.own == current.own
        && earlier_progress.who == progress.who
        && earlier_progress.steps.get(&step.name) == progress.steps.get(&step.name)
        && earlier.runs.given.as_deref() == Some(given)
}

impl Course<'_> {
    /// Opens a page, unless its lesson or a system must be downloaded first.
    pub(super) fn open_page(&mut self, mut study: Study, page: CoursePage) {
        study.page = nearest_page(&study, page);
        let lesson = study.page.lesson();
        if let Some(index) =
            lesson.filter(|lesson| prebuilt::is_outline(&study.curriculum.lessons[*lesson]))
        {
            let Some(completed) = self.library.complete(&study.curriculum, index) else {
                return;
            };
            study.curriculum = Shared::new(completed);
        }
        // Load the step's system before showing the name form, so that the step then starts at once.
        let shows_name_form = std::mem::take(&mut study.shows_name_form);
        let step = study.step().cloned();
        let scenarios = step.as_ref().map_or(Ok(Vec::new()), |step| {
            step.scenarios_of_learner(study.progress.seed(&step.name))
        });
        let absent = scenarios
            .as_ref()
            .err()
            .and_then(|error| error.problem.absent);
        let absent = absent.or_else(|| absent_for_submitted(&study));
        if let Some(absent) = absent.or_else(|| edited::fit_open(&mut study).err()) {
            return self
                .state
                .load_then(absent, Change::Study(CourseAction::Retry).into());
        }
        study.shows_name_form = shows_name_form;
        let step = if shows_name_form { None } else { step };
        // Some steps are not shown at all, and lead straight to their run in the full page.
        if let (Some(step), Ok([run, ..])) = (&step, scenarios.as_deref())
            && step.screen().is_some_and(Screen::leaves_at_once)
            && self.state.ui.mode.abilities().navigates
        {
            return screen::open_in_full_page(self.state, step, run);
        }
        study.predicts = step.as_ref().is_some_and(|step| step.task.is_question());
        (study.phase, study.runs) = (Phase::Open, StepRuns::default());
        study.runs.problem = scenarios
            .as_ref()
            .err()
            .map(|error| error.to_string().into());
        enter(
            self.state,
            study,
            step.zip(scenarios.ok()),
            self.is_return,
            &Evaluated,
        );
    }
}

/// Makes the page of `study` the visitor's current place. The stage shows the runs of the page's
/// step, or the visitor's own run if the step has none.
pub(super) fn enter(
    state: &mut State,
    mut study: Study,
    step: Option<(Rc<Step>, Vec<Scenario>)>,
    is_return: bool,
    runner: &dyn Runner,
) {
    let entry = study
        .page
        .lesson()
        .map(|index| &study.curriculum.lessons[index]);
    let title = entry.map_or(&study.curriculum.title, |entry| &entry.lesson.title);
    study.title = title.as_str().into();
    study.update_links();
    state.workspaces.wanted = None;
    let was_followed = history::arrive(state);
    let is_same_page =
        |open_study: &Study| open_study.link == study.link && !open_study.shows_name_form;
    // Choosing the page that is already open restarts it.
    let restarts = !is_return && state.ui.place.study.as_ref().is_some_and(is_same_page);
    workspace::leave_page(state);
    state.bookmarks.set(Bookmarks::PAGE, &study.link);
    if !study.is_tour() {
        (state.bookmarks).set(Bookmarks::key(study.section()), &study.link);
    }
    state.ui.place.study = Some(study);
    state.ui.side.panel = Panel::Lesson;
    match step {
        Some((step, scenarios)) if !scenarios.is_empty() => {
            workspace::yield_stage(state);
            if !resume_step(state, &step, &scenarios[0], is_return, restarts) {
                runner.stage(state, &step, &scenarios, restarts);
            }
        }
        _ => {
            workspace::show_own_run(state);
            // A page without a run of its own hides the stage.
            state
                .playback
                .apply(PlaybackCommand::Pause(Pause::Automatic));
            if let Some((step, _)) = step {
                runner.stage(state, &step, &[], restarts);
            }
        }
    }
    if was_followed {
        dialog_links::restore_tool(state);
    }
}

/// Puts the workspace of an earlier visit to the step back on the stage. Returns false if the step
/// must start afresh.
///
/// A question starts afresh when the visitor chooses it again, rather than returning to it. An
/// unfinished attempt at a goal continues until the step is restarted.
fn resume_step(
    state: &mut State,
    step: &Step,
    given: &Scenario,
    is_return: bool,
    restarts: bool,
) -> bool {
    let (visits, Some(study)) = (&mut state.workspaces.visits, &mut state.ui.place.study) else {
        return false;
    };
    let index = visits
        .iter()
        .position(|visit| visit.study.link == study.link);
    if let Some(Visit {
        study: left,
        workspace: Some(workspace),
    }) = index.map(|index| visits.remove(index))
        && (is_return
            || !restarts && step.goal().is_some() && !matches!(left.phase, Phase::Reached(_)))
        && is_unchanged(&left, study, step, given)
    {
        (study.phase, study.runs) = (left.phase, left.runs);
        workspace::resume(state, *workspace);
        return true;
    }
    false
}
