//! Runs the open step of a lesson: puts its runs on the stage, and grades the learner's answers.
//!
//! `staging` shows a step's runs, `grading` evaluates them and judges answers, `lab` handles the
//! tests of a learner's program, and `screen` handles steps in the plain layout. This file holds
//! what the rest of the page needs from a lesson, such as the limits that a step puts on playback.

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

/// The background work for a lesson's step.
#[derive(Default)]
pub(crate) struct LessonState {
    /// The running `Evaluation`, or the tests of a lab. Its type is erased, so that its code loads only with the course.
    evaluation: Option<Box<dyn Any>>,
    /// The scenario that was last compared with the step's.
    last_checked: Option<Rc<Scenario>>,
}

impl LessonState {
    /// Returns whether runs or tests are going on in the background.
    pub(super) const fn is_evaluating(&self) -> bool {
        self.evaluation.is_some()
    }

    /// Stops the background runs or tests.
    pub(super) fn stop(&mut self) {
        self.evaluation = None;
    }
}

/// Supplies a step's scenarios and outcomes, which either the page computes or the build has
/// precomputed.
pub(crate) trait Runner {
    /// Shows the runs of the step that was just opened.
    fn stage(&self, state: &mut State, step: &Rc<Step>, scenarios: &[Scenario], restarts: bool);
    /// Returns the scenarios of one of a screen's choices.
    fn scenarios(&self, step: &Step, choice: usize) -> Result<Vec<Scenario>, SourceError>;
    /// Does one frame's work towards the outcome that the step waits for.
    fn evaluate(&self, state: &mut State, step: &Rc<Step>);
}

/// The limits that the open lesson puts on playback. Playback's code reads these limits, and never
/// the lesson itself.
#[derive(Clone, Copy, Default)]
pub(super) struct LessonLimits {
    /// The instant at which playback pauses, because the run has shown the answer.
    pub(super) halt: Option<Time>,
    /// The end of the step's second run. The clock keeps going until then.
    pub(super) end: Time,
    /// Whether a second run is drawn whose messages the clock cannot see. If so, the clock must not
    /// skip any time.
    pub(super) has_unseen_traffic: bool,
}

impl State {
    /// Returns the limits of the open lesson, which sets the pace itself, or `None` outside the
    /// course.
    pub(super) fn lesson_limits(&self) -> Option<LessonLimits> {
        let runs = &self.ui.place.study.as_ref()?.runs;
        Some(LessonLimits {
            halt: runs.stop_at,
            end: runs.end,
            has_unseen_traffic: runs.screen.second.is_some(),
        })
    }

    /// Changes the state of the open course, if there is one.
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
