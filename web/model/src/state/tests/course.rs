//! Supports testing the course without a browser, with the built-in library and progress that
//! outlasts a page.

use super::*;
use crate::state::Signal;
use crate::state::course::tour::{advance_tour, apply_in_tour};
use crate::state::course::{Library, apply_in_course};
use crate::state::lesson::grading::advance_step;
use crate::study::work::Ownership;
use crate::study::{CourseAction, OwnLessons, ParsedLessons, Shared, Study};
use quorumscope_course::curriculum::{Bundle, Curriculum};
use quorumscope_course::progress::Progress;
use quorumscope_course::{library, prebuilt};
use std::sync::LazyLock;

thread_local! {
    /// The saved progress by curriculum. The built-in curricula share the empty name.
    pub(super) static SAVED: RefCell<BTreeMap<String, Progress>> = RefCell::default();
    static BUILT_IN: Vec<Curriculum> = Vec::from_iter(prebuilt::OUTLINES.map(library::course_with));
}

fn key(curriculum: &Curriculum) -> String {
    if curriculum.is_built_in {
        String::new()
    } else {
        curriculum.id.clone()
    }
}

pub(super) struct Lessons;

impl Library for Lessons {
    fn outline(&self, id: &'static str) -> Option<Curriculum> {
        BUILT_IN.with(|all| all.iter().find(|curriculum| curriculum.id == id).cloned())
    }
    fn complete(&self, _: &Shared<Curriculum>, _: usize) -> Option<Curriculum> {
        unreachable!("the library's lessons are whole")
    }
    fn progress(&self, curriculum: &Curriculum) -> (Progress, Ownership) {
        let saved = SAVED.with_borrow(|all| all.get(&key(curriculum)).cloned());
        (saved.unwrap_or_default(), Ownership::default())
    }
    fn admit(&self, _: &mut Study) -> bool {
        false
    }
    fn resumes(&self) -> bool {
        false
    }
}

impl Controller for Lessons {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        match action {
            Action::Change(Change::Study(CourseAction::OpenLink(link))) => {
                let bundle = Bundle::decode(link).unwrap();
                let (lesson, step) = options(&query_of(link)).lesson.unwrap_or_default();
                let parsed = ParsedLessons {
                    curriculum: bundle.open().unwrap(),
                    own: Rc::new(OwnLessons { bundle, path: None }),
                    lesson,
                    step,
                    link: Some(Rc::clone(link)),
                };
                apply_in_course(state, &CourseAction::Load(Shared::new(parsed)), self)
            }
            Action::Change(Change::Study(action)) => apply_in_course(state, action, self),
            _ => false,
        }
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match (signal, &state.ui.place.study) {
            (Signal::Advanced, _) => advance_step(state),
            (Signal::Recorded(_), Some(study)) => {
                SAVED.with_borrow_mut(|all| {
                    all.insert(key(&study.curriculum), (*study.progress).clone())
                });
            }
            _ => {}
        }
    }
}

pub(super) struct Tour;

impl Controller for Tour {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        static FILE: LazyLock<Vec<u8>> = LazyLock::new(|| prebuilt::write(library::TOUR).unwrap());
        let source = || prebuilt::read_outline(&FILE);
        matches!(action, Action::Change(Change::Study(course_action)) if apply_in_tour(state, course_action, source))
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if matches!(signal, Signal::Advanced) {
            advance_tour(state);
        }
    }
}

/// A lesson with an accusation, a choice, a number and a goal.
pub(super) const HOMEWORK: &str = include_str!("../../../../../tests/browser/homework.md");

/// Returns the link to a step of the students' copy of a lesson.
pub(super) fn assignment(lesson: &str, step: usize) -> String {
    let copy = Bundle::new("homework.md", lesson).without_key().unwrap();
    format!(
        "?step={step}&keyword=ds27&student_id=s2{}",
        copy.fragment().unwrap()
    )
}

/// Resets the saved progress, and signs in as the student of [`assignment`].
pub(super) fn enrol() {
    let progress = Progress {
        who: "[s2]".into(),
        course: "ds27".into(),
        ..Progress::default()
    };
    SAVED.set([("homework".into(), progress)].into());
}

impl Page {
    pub(super) fn study(&self) -> &Study {
        self.state.ui.place.study.as_ref().unwrap()
    }

    pub(super) fn learn(&mut self, action: CourseAction) {
        self.act(Change::Study(action));
        self.frame();
    }
}
