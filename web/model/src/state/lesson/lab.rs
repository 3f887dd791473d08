//! Handles the tests of a lab, in which the learner writes a program.
//!
//! If a test fails, its run is put on the stage. If all tests pass, the program is stored in the
//! learner's result code.
//!
//! The lesson only requests the tests. The lab's editor carries them out, so that only the editor's
//! download contains their code. The editor receives a `TestOrder`, and delivers its reports to a
//! `TestInbox`.

use super::grading::{self, recorded_run};
use crate::action::Navigation;
use crate::state::State;
use crate::state::editing;
use crate::study::{Phase, Shared};
use crate::ui::Panel;
use quorumscope_course::code;
use quorumscope_course::lesson::lab_task::{Program, Report};
use quorumscope_course::lesson::{Step, is_shortage};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use std::cell::Cell;
use std::rc::{Rc, Weak};

/// A placeholder for tests that the learner has requested, until [`advance_lab_tests`] starts them.
pub(super) struct TestRequest;

/// The results of the tests so far. The tests end when the state drops the inbox.
#[derive(Default)]
pub struct TestInbox {
    /// The reports that the state has not read yet.
    pub reports: Vec<Report>,
    /// The stars of [`TestOrder::recorded`], which are set before the last report.
    pub recorded_stars: Option<u8>,
}

/// An order to test a program.
pub struct TestOrder {
    /// The program on stage.
    pub program: Program,
    /// The program that is recorded in the learner's progress, in a lab with a score. That program
    /// stays recorded if it is the better one.
    pub recorded: Option<Program>,
    /// Where the results go.
    inbox: Weak<Cell<TestInbox>>,
}

impl TestOrder {
    /// Changes the inbox. Returns `None` if the tests have been stopped.
    pub fn deliver(&self, change: impl FnOnce(&mut TestInbox)) -> Option<()> {
        let shared = self.inbox.upgrade()?;
        let mut inbox = shared.take();
        change(&mut inbox);
        shared.set(inbox);
        Some(())
    }
}

/// Reads the new reports of a lab's tests. Returns an order if the tests have yet to be started.
pub fn advance_lab_tests(state: &mut State) -> Option<TestOrder> {
    let running = state.lesson.evaluation.as_mut()?;
    let study = state.ui.place.study.as_mut()?;
    // Replace the placeholder with an inbox, and return the order that will fill the inbox.
    if running.is::<TestRequest>() {
        let step = study.step()?;
        let inbox = Rc::<Cell<TestInbox>>::default();
        let recorded = step
            .goal()?
            .score
            .as_ref()
            .and_then(|_| recorded_run(study, step));
        let order = TestOrder {
            program: Program::new(step, &state.track.scenario),
            recorded: recorded.map(|run| Program::new(step, &run)),
            inbox: Rc::downgrade(&inbox),
        };
        *running = Box::new(inbox);
        return Some(order);
    }
    let inbox = running.downcast_ref::<Rc<Cell<TestInbox>>>()?.take();
    for report in inbox.reports {
        let runs = &mut study.runs;
        (runs.tested, runs.recorded_stars) = (report.finished_runs, inbox.recorded_stars);
        match report.result {
            Some(Ok(outcome)) => {
                // The first failure is announced once, and its message stays until shrinking has
                // ended.
                let failure = outcome.failure.as_deref().map(Rc::from);
                runs.rejection = runs.rejection.take().or(failure);
                runs.attempt = Some(Shared::new(outcome));
            }
            Some(Err(error)) if is_shortage(&error) => {
                runs.rejection = Some(error.to_string().into());
            }
            Some(Err(error)) => runs.problem = Some(error.to_string().into()),
            None => {}
        }
        if report.is_final {
            state.lesson.evaluation = None;
        }
    }
    None
}

/// Stops a lab's tests. If a test has failed, the smallest failing run so far becomes the result.
pub(crate) fn stop_lab_tests(state: &mut State) {
    let study = state.ui.place.study.as_mut();
    if let Some(study) = study.filter(|study| study.phase == Phase::Testing) {
        state.lesson.evaluation = None;
        if study.runs.attempt.is_none() {
            study.runs.rejection = Some(t!("The tests were stopped before a verdict.").into());
        }
        grading::advance_step(state);
    }
}

/// Returns the step's first run with the program that is on the stage, or `None` if the step is not
/// a lab.
pub(crate) fn submitted_program(state: &State, step: &Step) -> Option<Scenario> {
    if !step.is_lab() {
        return None;
    }
    let given = state.ui.place.study.as_ref()?.runs.given.as_ref()?;
    given.with_code(&state.track.scenario.code()?).ok()
}

/// Checks whether recording `run` would make the learner's result code unreadable. If so, tells the
/// learner and returns true.
pub(crate) fn refuse_if_too_large(state: &mut State, step: &Step, run: Option<String>) -> bool {
    let Some(study) = &mut state.ui.place.study else {
        return false;
    };
    let mut progress = (*study.progress).clone();
    progress.record_attempt(&step.name, true, run);
    let is_too_large = code::decode(&code::encode(&progress)).is_err();
    if is_too_large {
        let rejection = t!(
            "The tests pass, but the program does not fit into your result code, which holds 64 kB after compression. Shorten it."
        );
        (study.phase, study.runs.rejection) = (Phase::Missed, Some(rejection.into()));
    }
    is_too_large
}

/// Opens the run in which a program failed, paused at the cause.
pub(crate) fn show_failed_run(state: &mut State, scenario: &Scenario, at: Time) {
    editing::apply_revision(state, scenario);
    state.navigate(&Navigation::PauseAt(Time(at.0 + 1)));
    state.ui.side.panel = Panel::Lesson;
}
