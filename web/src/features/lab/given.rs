//! Handles a lab's *given* files, which the lesson supplies. The editor shows them, but the learner
//! cannot change them.

use super::Lab;
use quorumscope_course::lesson::Step;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_model::study::Shared;
use quorumscope_model::view::View;
use std::rc::Rc;

/// A lab with given files, and its first run.
pub(super) struct Given {
    step: Rc<Step>,
    first: Shared<Scenario>,
}

impl Given {
    pub(super) fn of(view: &View) -> Option<Self> {
        let study = view.ui.place.study.as_ref()?;
        let step = study.step()?;
        let first = study.runs.given.as_ref()?;
        (!step.goal()?.given_files().is_empty()).then(|| Self {
            step: Rc::clone(step),
            first: first.clone(),
        })
    }

    /// Returns the program that would be tested for the learner's `files`, with the given files put
    /// in.
    fn program(&self, files: &[(String, String)]) -> Option<Code> {
        let draft = Code::new(&files.first()?.0, files.to_vec());
        Some(self.step.goal()?.program(&self.first.code()?, &draft))
    }
}

impl Lab {
    pub(super) fn is_given(&self, name: &str) -> bool {
        let goal = self.given.as_ref().and_then(|given| given.step.goal());
        goal.is_some_and(|goal| goal.is_given(name))
    }

    /// Returns whether the tests would take this file from the starter program if it were removed.
    pub(super) fn is_required(&self, name: &str) -> bool {
        let starter = self.given.as_ref().and_then(|given| given.first.code());
        starter.is_some_and(|code| code.files().iter().any(|file| file.0 == name))
    }

    pub(super) fn is_given_open(&self) -> bool {
        let open = self.draft.files.get(self.open);
        open.is_some_and(|file| self.is_given(&file.0))
    }

    pub(super) fn is_read_only(&self) -> bool {
        self.context.view.ui.mode.locked || self.is_given_open()
    }

    /// Returns the index of the first file that the learner may edit.
    pub(super) fn first_own_file(&self) -> usize {
        let mut files = self.draft.files.iter();
        files.position(|file| !self.is_given(&file.0)).unwrap_or(0)
    }

    /// Puts the given files into the draft, which may come from another lesson or version.
    pub(super) fn restore_given(&mut self) {
        let given = self.given.as_ref();
        if let Some(code) = given.and_then(|given| given.program(&self.draft.files)) {
            self.draft.files = code.files().to_vec();
        }
    }

    /// Updates the given files when the open step changes. The step may arrive later than its run.
    pub(super) fn follow_given(&mut self) {
        let given = Given::of(&self.context.view);
        let step = |given: &Option<Given>| given.as_ref().map(|given| Rc::as_ptr(&given.step));
        if step(&given) != step(&self.given) {
            self.given = given;
            self.restore_given();
            self.open_file(self.first_own_file());
        }
    }
}
