//! Signs students in and out, and closes a student's work when somebody else may be at the
//! computer.
//!
//! A tab remembers its *visitor*, the person who identified themselves there, in its history entry,
//! which survives a reload. Local storage holds the student who signed in last. A tab whose visitor
//! is not that student is signed out. Signing in or out therefore also takes effect in all other
//! tabs, and in the pages that the Back button leads to.

use super::controller::Course;
use super::{records, storage};
use crate::browser::lms::Package;
use crate::browser::{app, drafts};
use gloo_events::EventListener;
use quorumscope_course::progress::Progress;
use quorumscope_model::action::Change;
use quorumscope_model::state::course::{set_visitor, visitor};
use quorumscope_model::study::visitor::Visitor;
use quorumscope_model::study::{CourseAction, Study, work};
use std::cell::OnceCell;
use std::rc::Rc;

thread_local! {
    static RETURNS: OnceCell<Option<EventListener>> = const { OnceCell::new() };
}

/// Installs a listener that asks for the student's name again when the Back button shows a page
/// that the browser has kept in memory.
pub(super) fn watch_returns() {
    let listen = || {
        let window = web_sys::window()?;
        Some(EventListener::new(&window, "pageshow", |event| {
            let was_kept = js_sys::Reflect::get(event, &"persisted".into());
            if was_kept.is_ok_and(|flag| flag.is_truthy()) {
                app::send(Change::Study(CourseAction::AskAgain));
            }
        }))
    };
    RETURNS.with(|listener| _ = listener.get_or_init(listen));
}

/// Assigns lessons in which nobody has worked yet to the student who is signed in, so that the
/// student is not asked for their name a second time.
pub(super) fn name_blank_work(study: &mut Study) {
    let ownership = &study.ownership;
    let Some(visitor) = ownership.visitor.clone().filter(|_| study.is_locked()) else {
        return;
    };
    let is_blank = study.progress.steps.is_empty()
        && work::student(&study.progress).is_empty()
        && !drafts::has_any(&study.progress);
    let mut others = ownership.others.iter();
    let has_earlier_work = others.any(|other| work::belongs_to(&other.progress, &visitor.who, ""));
    let named = Progress {
        course: storage::usual_keyword(&visitor.who),
        who: visitor.who.clone(),
        ..Progress::default()
    };
    if is_blank
        && !has_earlier_work
        && ownership.assignment.is_none()
        && ownership.suspended.is_none()
        && work::student(&named) == visitor.student()
    {
        records::replace(study, named);
    }
}

impl Course<'_> {
    /// Signs in the owner of the open work.
    pub(super) fn sign_in(&mut self) {
        if let Some(study) = &self.ui.place.study {
            let owner = Visitor::of(&study.progress);
            self.sign_in_as(owner);
        }
    }

    /// Signs in the student of the open work if it has one, and otherwise an anonymous visitor.
    ///
    /// A name on practice work has then only been read from storage, so it is not passed to a host
    /// page.
    pub(super) fn sign_in_student(&mut self) {
        if let Some(study) = &self.ui.place.study {
            let owner = Some(Visitor::of(&study.progress));
            self.sign_in_as(
                owner
                    .filter(|owner| !owner.student().is_empty())
                    .unwrap_or_default(),
            );
        }
    }

    fn sign_in_as(&mut self, visitor: Visitor) {
        let student = visitor.student();
        if Package::launched().is_none() {
            storage::set_present_student(&student);
        }
        self.update_study(|study| {
            study.change_ownership(|ownership| {
                ownership.has_students |= !student.is_empty();
                ownership.may_correct_id = false;
            });
        });
        set_visitor(self, Some(visitor));
    }

    /// Signs out in every tab, and shows the name form. With `may_correct_id`, the form is filled
    /// in with the student's name and ID, and their work moves to a corrected ID.
    pub(super) fn sign_out(&mut self, may_correct_id: bool) {
        if Package::launched().is_none() {
            storage::set_present_student("");
        }
        set_visitor(self, None);
        self.notice = None;
        self.update_study(|study| {
            study.change_ownership(|ownership| ownership.may_correct_id = may_correct_id);
            study.shows_name_form = may_correct_id || study.needs_name();
        });
        self.reopen_page();
    }

    /// Signs out in this tab alone.
    pub(super) fn ask_again(&mut self) {
        set_visitor(self, None);
        self.update_study(|study| {
            study.change_ownership(|ownership| ownership.may_correct_id = false);
        });
        let study = self.ui.place.study.as_ref();
        if study.is_some_and(|study| !study.shows_name_form && study.needs_name()) {
            self.ask_name_if_needed();
        }
    }

    /// Signs this tab out if another tab has signed somebody else in, or has signed this tab's
    /// student out.
    pub(super) fn follow_present_student(&mut self) {
        let Some(present) = storage::present_student().filter(|_| Package::launched().is_none())
        else {
            return;
        };
        let ownership = self.ui.place.study.as_ref().map(|study| &study.ownership);
        // A student has signed in elsewhere, although this tab has not known of any student so far.
        let is_first_student = ownership.is_some_and(|ownership| !ownership.has_students);
        let tab_visitor = ownership.and_then(|ownership| ownership.visitor.clone());
        let must_ask = match tab_visitor.or_else(|| visitor(self)) {
            Some(visitor) => visitor.student() != present,
            None => is_first_student,
        };
        if is_first_student {
            self.update_study(|study| {
                study.change_ownership(|ownership| ownership.has_students = true);
            });
        }
        if must_ask {
            self.ask_again();
        }
    }

    /// Reads the stored work again while the name form is shown. Another tab may have replaced it
    /// with another student's work, and signing in must start from what is stored.
    pub(super) fn reload_locked_work(&mut self) {
        self.update_study(|study| {
            if study.shows_name_form && !study.ownership.is_from_lms {
                let (progress, stored) = records::load_saved(&study.curriculum);
                study.progress = Rc::new(progress);
                study.change_ownership(|ownership| {
                    ownership.journal = stored.journal;
                    ownership.others = stored.others;
                });
            }
        });
    }
}
