//! Saves a learner's progress, and reports it to a host page or a learning management system (LMS).
//!
//! Progress is normally kept in local storage, and merged with what other tabs have saved. In a
//! SCORM package it goes to the LMS instead, as a result code, through the script `lms.js`. Answers
//! are also posted to a host page as xAPI statements, a standard format for learning records.

use super::controller::Course;
use super::storage;
use crate::browser::lms::Package;
use crate::browser::{app, drafts, saving, window};
use gloo_events::EventListener;
use quorumscope_course::code;
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::{Step, Task, fingerprint};
use quorumscope_course::progress::{Progress, Record};
use quorumscope_model::action::Change;
use quorumscope_model::state::Signal;
use quorumscope_model::state::course::edited;
use quorumscope_model::state::lesson::grading;
use quorumscope_model::study::work::{Journal, Ownership, Statements, Work};
use quorumscope_model::study::{CourseAction, CoursePage, Study, tabs};
use serde_json::{Value, json};
use std::cell::OnceCell;
use std::rc::Rc;

thread_local! {
    static OTHER_TABS: OnceCell<Option<EventListener>> = const { OnceCell::new() };
}

/// Loads the saved progress in a curriculum. Under a learning management system, local storage is
/// ignored, because it may hold another learner's progress.
pub(super) fn load_saved(curriculum: &Curriculum) -> (Progress, Ownership) {
    let mut ownership = Ownership::default();
    let Some(package) = Package::launched() else {
        let key = storage::key(curriculum);
        let Work { progress, journal } = storage::load(&key);
        drafts::adopt(&progress);
        (ownership.journal, ownership.others) = (journal, storage::archived(&key));
        ownership.has_students = storage::has_students(&ownership.others);
        // Progress saved by an earlier version has no xAPI account yet.
        if ensure_account(&mut ownership.journal) && !progress.steps.is_empty() {
            storage::save(&key, &progress, &progress, &ownership.journal);
        }
        return (progress, ownership);
    };
    ownership.is_from_lms = true;
    ensure_account(&mut ownership.journal);
    let from_lms = window::lms_progress().filter(|_| package.contains(curriculum));
    let from_lms = from_lms.and_then(|text| code::decode(&text).ok());
    let progress = from_lms.unwrap_or_default().0;
    drafts::adopt(&progress);
    (progress, ownership)
}

/// Gives a journal an xAPI account if it has none: the LMS's learner ID, or a random one. Returns
/// whether it is new.
pub(super) fn ensure_account(journal: &mut Journal) -> bool {
    let is_new = journal.account.is_empty();
    if is_new {
        let from_lms = Package::launched().map(|package| package.learner.id);
        let random = || format!("anonymous-{:016x}", getrandom::u64().unwrap_or_default());
        journal.account = from_lms.filter(|id| !id.is_empty()).unwrap_or_else(random);
    }
    is_new
}

/// What has changed the progress.
#[derive(Clone, Copy)]
enum Cause<'a> {
    Answer(&'a Step),
    /// A key was pressed in an answer that is reported once it is finished.
    Typing,
    Other,
}

/// Saves progress where that is allowed, unless it is only being viewed.
fn save(study: &mut Study, before: &Progress, cause: Cause<'_>) {
    if study.ownership.suspended.is_some() {
        return;
    }
    if study.ownership.journal.account.is_empty() {
        study.change_ownership(|ownership| _ = ensure_account(&mut ownership.journal));
    }
    let curriculum = &study.curriculum;
    let journal = &study.ownership.journal;
    match Package::launched() {
        None => storage::save(&storage::key(curriculum), before, &study.progress, journal),
        Some(package) if package.contains(curriculum) => {
            window::report_progress(&lms_message(study, cause).to_string());
        }
        // Lessons from outside the package are neither stored nor reported.
        Some(_) => {}
    }
}

/// Replaces and saves the progress of some lessons, without reporting an answer.
pub(super) fn replace(study: &mut Study, progress: Progress) {
    let before = std::mem::replace(&mut study.progress, Rc::new(progress));
    save(study, &before, Cause::Other);
}

/// Reports the score of lessons that were just opened, if a learning management system keeps it.
pub(super) fn report_opening(study: &Study) {
    let is_tracked = Package::launched().is_some_and(|package| package.contains(&study.curriculum));
    if is_tracked && study.ownership.suspended.is_none() {
        let mut message = lms_message(study, Cause::Other);
        let unreadable = window::lms_progress().is_some_and(|text| code::decode(&text).is_err());
        message["unreadable"] = unreadable.into();
        window::report_progress(&message.to_string());
    }
}

/// Builds the message for `lms.js`.
///
/// The message holds the result code, two shorter fallbacks (one without runs, and one that also
/// lacks typed answers), each lesson's completed and total steps, and the last answer.
fn lms_message(study: &Study, cause: Cause<'_>) -> Value {
    let progress = &*study.progress;
    let mut without_runs = progress.clone();
    // Drop the saved runs, but keep the fingerprints that share their field.
    for (name, record) in &progress.steps {
        let run = record.run.clone().filter(|run| fingerprint::is_one(run));
        let record = record.clone();
        without_runs
            .steps
            .insert(name.clone(), Record { run, ..record });
    }
    let lessons = study.curriculum.lessons.iter();
    let chapters: Vec<_> = lessons
        .map(|entry| [progress.done_in(&entry.lesson), entry.lesson.steps.len()])
        .collect();
    let last_answer = match cause {
        Cause::Answer(step) => Some(step),
        Cause::Typing | Cause::Other => None,
    };
    let last_answer = last_answer.and_then(|step| {
        let record = progress.steps.get(&step.name)?;
        let answer = record
            .first
            .filter(|_| matches!(step.task, Task::Choice(_)));
        Some(
            json!({ "id": step.name, "task": step.task.name(), "answer": answer,
            "typed": progress.typed(&step.name), "right": (!step.withheld).then_some(record.right) }),
        )
    });
    let shorter = [
        code::encode_with_answers(&without_runs),
        code::encode(&without_runs),
    ];
    json!({ "code": code::encode_with_answers(progress), "shorter": shorter,
        "chapters": chapters, "last": last_answer, "typing": matches!(cause, Cause::Typing) })
}

impl Course<'_> {
    /// Starts listening for progress that other tabs save.
    pub(super) fn watch_other_tabs(&self) {
        let sync = move || app::send(Change::Study(CourseAction::SyncTabs));
        OTHER_TABS
            .with(|listener| _ = listener.get_or_init(|| saving::watch(storage::PREFIXES, sync)));
    }

    /// Merges progress saved by other tabs into this tab's. Returns whether the student name or
    /// assignment keyword changed.
    pub(super) fn merge_other_tabs(&mut self) -> bool {
        let is_stored = |study: &&mut Study| {
            study.ownership.suspended.is_none() && Package::launched().is_none()
        };
        let Some(study) = self.ui.place.study.as_mut().filter(is_stored) else {
            return false;
        };
        let Some(Work { progress, journal }) = storage::merged(&study.curriculum, &study.work())
        else {
            return false;
        };
        let is_renamed = tabs::owner(&progress) != tabs::owner(&study.progress);
        study.progress = Rc::new(progress);
        // A failure is ignored, because the next page loads any system that is missing for this.
        let _ = edited::fit_open(study);
        study.change_ownership(|ownership| ownership.journal = journal);
        is_renamed
    }

    /// Saves the changed progress where that is allowed, and reports it.
    pub(super) fn save_change(&mut self, before: &Progress) {
        let Some(study) = &mut self.ui.place.study else {
            return;
        };
        let progress = &*study.progress;
        let changed_step = study.step().cloned().filter(|step| {
            let name = &step.name;
            progress.steps.get(name) != before.steps.get(name)
                || progress.typed(name) != before.typed(name)
        });
        // A question's xAPI statement records only the first answer.
        let is_repeated = |step: &Step| {
            let asked = |progress: &Progress| progress.steps.get(&step.name)?.run.clone();
            step.task.is_question()
                && before.is_done(&step.name)
                && asked(before) == asked(progress)
        };
        if let Some(step) = changed_step.as_deref().filter(|step| !is_repeated(step)) {
            let now = js_sys::Date::new_0().to_iso_string().into();
            study.change_ownership(|ownership| {
                drop(ownership.journal.times.insert(step.name.clone(), now));
            });
        }
        match changed_step.as_deref().map(|step| (step, &step.task)) {
            // A step that is only read counts as done, but is not reported as an answer.
            None | Some((_, Task::Read)) => save(study, before, Cause::Other),
            Some((_, Task::OwnWords)) => save(study, before, Cause::Typing),
            Some((step, _)) => {
                save(study, before, Cause::Answer(step));
                self.post_answer();
            }
        }
    }

    /// Tells the host page of the answer to the open step.
    fn post_answer(&mut self) -> Option<()> {
        let study = self.ui.place.study.as_ref()?;
        let (CoursePage::Step(lesson, step), None) = (study.page, &study.ownership.suspended)
        else {
            return None;
        };
        let lesson = &study.curriculum.lessons[lesson].lesson;
        let home = window::home();
        let journal = &study.ownership.journal;
        let statement = |progress| journal.statement(progress, lesson, step, home.as_deref());
        let nameless_progress = Progress {
            who: String::new(),
            ..(*study.progress).clone()
        };
        let statements = Statements {
            named: statement(&study.progress)?,
            anonymous: statement(&nameless_progress)?,
            is_name_given: study.is_confirmed(),
        };
        self.signal(Signal::Answered(&statements));
        Some(())
    }

    /// Replaces and saves the progress, without reporting an answer.
    pub(super) fn replace_progress(&mut self, progress: Progress) {
        self.update_study(|study| replace(study, progress));
    }

    /// Returns the learner's saved answer to the open step, in their own words.
    pub(super) fn own_words(&self) -> Option<String> {
        let study = self.ui.place.study.as_ref()?;
        Some(study.progress.typed(&study.step()?.name)?.into())
    }

    /// Saves an answer that is being typed.
    ///
    /// `shown` is the saved text that the learner was editing. If the saved text is now different,
    /// it has just come from another tab, and is kept as well.
    pub(super) fn write(&mut self, shown: Option<&str>, words: &str) {
        match self.own_words().filter(|saved| Some(&**saved) != shown) {
            Some(other) => grading::write(self, &tabs::joined(&other, words)),
            None => grading::write(self, words),
        }
    }

    /// Reports the answer in the learner's own words, once they have finished typing it.
    pub(super) fn finish_writing(&mut self) -> Option<()> {
        let study = self.ui.place.study.as_mut()?;
        let step = Rc::clone(study.step()?);
        let progress = Rc::clone(&study.progress);
        save(study, &progress, Cause::Answer(&step));
        self.post_answer()
    }
}
