//! The open step of a lesson: its runs on stage, and the grading of answers.

mod grading;
pub(super) mod lab;
mod screen;
mod staging;

use super::{Signal, State};
use crate::study::Study;
use quorumscope_core::course::progress::Progress;
use std::rc::Rc;

impl State {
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
