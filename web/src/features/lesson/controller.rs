//! The course's controller, which connects the model to the browser.
//!
//! The model decides how lessons proceed, but cannot download or store anything. As its `Library`,
//! this controller supplies the lessons and the saved progress. The controller also applies the
//! actions that change whose progress is open, such as signing in and out, and first merges what
//! other tabs have saved.

use super::{records, signing};
use crate::browser::chapters::{self, retry_after};
use crate::browser::lms::Package;
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::Lesson;
use quorumscope_course::progress::Progress;
use quorumscope_model::action::{Action, Change};
use quorumscope_model::state::course::Library;
use quorumscope_model::state::course::apply_in_course;
use quorumscope_model::state::lesson::grading;
use quorumscope_model::state::{Controller, Signal, State, hold_address};
use quorumscope_model::study::work::Ownership;
use quorumscope_model::study::{CourseAction, Shared, Study};
use quorumscope_model::ui::Notice;
use std::ops::{Deref, DerefMut};

pub(super) struct Lessons;

impl Controller for Lessons {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        let Action::Change(Change::Study(action)) = action else {
            return false;
        };
        Course(state).apply(action)
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::Advanced => grading::advance_step(state),
            Signal::Recording => _ = Course(state).merge_other_tabs(),
            Signal::Recorded(before) => Course(state).save_change(before),
            _ => {}
        }
    }
}

impl Library for Lessons {
    fn outline(&self, id: &'static str) -> Option<Curriculum> {
        chapters::outline_or_retry(id)
    }

    fn complete(&self, curriculum: &Shared<Curriculum>, lesson: usize) -> Option<Curriculum> {
        let id = curriculum.lessons[lesson].lesson.id.clone();
        let curriculum = curriculum.clone();
        let is_open = move |lesson: &Lesson| lesson.id == id;
        let completed = chapters::complete(&curriculum, &is_open);
        if completed.is_none() {
            retry_after(async move {
                chapters::fetch_lessons(&curriculum, &is_open)
                    .await
                    .is_some()
            });
        }
        completed
    }

    fn progress(&self, curriculum: &Curriculum) -> (Progress, Ownership) {
        records::load_saved(curriculum)
    }

    fn admit(&self, study: &mut Study) -> bool {
        signing::name_blank_work(study);
        records::report_opening(study);
        study.needs_name()
    }

    fn resumes(&self) -> bool {
        Package::launched().is_some()
    }
}

/// The page's state, with the operations of the course that need a browser.
pub(super) struct Course<'a>(&'a mut State);

impl Deref for Course<'_> {
    type Target = State;

    fn deref(&self) -> &State {
        self.0
    }
}

impl DerefMut for Course<'_> {
    fn deref_mut(&mut self) -> &mut State {
        self.0
    }
}

impl Course<'_> {
    /// Applies a course action. Returns `false` if the action belongs to another feature.
    fn apply(&mut self, action: &CourseAction) -> bool {
        self.watch_other_tabs();
        signing::watch_returns();
        // Read the written answer before the merge, which may replace it with another tab's.
        let shown_words = self.own_words();
        if self.merge_other_tabs() {
            self.ask_name_if_needed();
        }
        self.follow_present_student();
        self.reload_locked_work();
        let is_signed_out =
            (self.ui.place.study.as_ref()).is_some_and(|study| study.shows_name_form);
        match action {
            // Ignore these actions if another tab has signed the student out since their controls
            // were drawn.
            CourseAction::SetName(_)
            | CourseAction::SetKeyword(_)
            | CourseAction::ImportCode(_)
            | CourseAction::Identify
            | CourseAction::Resume(_)
            | CourseAction::DeleteProgress
                if is_signed_out => {}
            CourseAction::Write(words) => self.write(shown_words.as_deref(), words),
            CourseAction::FinishWriting => _ = self.finish_writing(),
            CourseAction::SetName(name) => self.rename_work(Some(name), None),
            CourseAction::SetKeyword(keyword) => self.rename_work(None, Some(keyword)),
            CourseAction::ImportCode(text) => self.restore_progress(text, false),
            CourseAction::Restore(address, has_page) => {
                self.restore_progress(address, true);
                if *has_page {
                    hold_address(self);
                }
            }
            CourseAction::EndViewing => {
                self.end_viewing();
                self.ask_name_if_needed();
            }
            CourseAction::KeepViewed(merge) => self.keep_viewed_work(*merge),
            CourseAction::Identify => self.sign_out(true),
            CourseAction::SignOut => self.sign_out(false),
            CourseAction::AskAgain => self.ask_again(),
            CourseAction::Start(name, is_theirs) => self.start_work(name, *is_theirs),
            CourseAction::Practise => self.start_practice(),
            CourseAction::Resume(index) => self.resume_work(*index),
            // Already done above, as for every action.
            CourseAction::SyncTabs => {}
            CourseAction::DeleteProgress => self.delete_work(),
            _ => {
                chapters::dismiss_failure(&mut self.notice);
                return apply_in_course(self, action, &Lessons);
            }
        }
        true
    }

    pub(super) fn show_error(&mut self, text: String) {
        self.notice = Some(Notice::error(text));
    }
}
