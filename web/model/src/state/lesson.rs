//! The open step of a lesson: its runs on stage, and the grading of answers.

pub mod grading;
pub mod lab;
pub(super) mod screen;
pub(super) mod staging;

use super::{Signal, State};
use crate::study::Study;
use quorumscope_course::lesson::Step;
use quorumscope_course::progress::Progress;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::source::SourceError;
use std::any::Any;
use std::rc::Rc;

/// The evaluation of a lesson's step.
#[derive(Default)]
pub(crate) struct LessonState {
    /// The running `Evaluation`, or the tests of a lab. Its type is erased, so that its code loads only with the course.
    evaluation: Option<Box<dyn Any>>,
    /// The scenario that was last compared with the step's.
    last_checked: Option<Rc<Scenario>>,
}

impl LessonState {
    /// Whether runs or tests go on in the background.
    pub(super) const fn is_evaluating(&self) -> bool {
        self.evaluation.is_some()
    }

    /// Ends them.
    pub(super) fn stop(&mut self) {
        self.evaluation = None;
    }
}

/// Where a step's scenarios and outcomes come from: the page computes them, or the build has.
pub(crate) trait Runner {
    /// Shows the runs of the step that was just opened.
    fn stage(&self, state: &mut State, step: &Rc<Step>, scenarios: &[Scenario], restarts: bool);
    /// The scenarios of a screen's choice.
    fn scenarios(&self, step: &Step, choice: usize) -> Result<Vec<Scenario>, SourceError>;
    /// Does one frame's work towards the outcome that the step waits for.
    fn evaluate(&self, state: &mut State, step: &Rc<Step>);
}

/// What the open lesson asks of playback. Playback's code reads this, and never the lesson.
#[derive(Clone, Copy, Default)]
pub(super) struct LessonLimits {
    /// Where playback pauses, because the run has shown the answer.
    pub(super) halt: Option<Time>,
    /// The end of the step's second run, until which the clock goes on.
    pub(super) end: Time,
    /// Whether a second run is drawn whose messages the clock cannot see, so that it must skip no time.
    pub(super) has_unseen_traffic: bool,
}

impl State {
    /// The limits of the open lesson, which sets the pace itself; `None` outside the course.
    pub(super) fn lesson_limits(&self) -> Option<LessonLimits> {
        let runs = &self.ui.place.study.as_ref()?.runs;
        Some(LessonLimits {
            halt: runs.stop_at,
            end: runs.end,
            has_unseen_traffic: runs.screen.second.is_some(),
        })
    }

    /// Changes the state of the open course.
    pub fn update_study(&mut self, change: impl FnOnce(&mut Study)) {
        if let Some(study) = &mut self.ui.place.study {
            change(study);
        }
    }

    /// Changes the learner's progress, which the lesson's controller then saves and reports.
    pub fn record(&mut self, change: impl FnOnce(&mut Progress)) {
        self.signal(Signal::Recording);
        let Some(study) = &mut self.ui.place.study else {
            return;
        };
        let before = Rc::clone(&study.progress);
        change(Rc::make_mut(&mut study.progress));
        if study.progress != before {
            self.signal(Signal::Recorded(&before));
        }
    }
}
