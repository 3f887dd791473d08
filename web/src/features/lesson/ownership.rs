//! Tracks which student's progress is open.
//!
//! Several students may share a browser, and one student may have several assignments. A `Work` is
//! the progress of one student, under a name and an assignment's *keyword*, together with its
//! journal. Only one `Work` is open at a time; the others are archived in the browser's storage,
//! which the page calls "set aside".
//!
//! This module switches between them when a student signs in, and imports result codes. A code that
//! may belong to somebody else is only *viewed*: the open work is suspended meanwhile, and nothing
//! is saved.

use super::controller::{Course, Lessons};
use super::{records, storage};
use crate::browser::drafts;
use crate::browser::lms::Package;
use quorumscope_course::assignment::Learner;
use quorumscope_course::code;
use quorumscope_course::progress::Progress;
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::t;
use quorumscope_model::state::course::apply_in_course;
use quorumscope_model::study::work::{self, Journal, Work};
use quorumscope_model::study::{CourseAction, Study};
use quorumscope_model::ui::Notice;
use std::rc::Rc;

/// Returns whether `who` may keep the open work. That is always so under a learning management
/// system, which has only one student.
pub(super) fn may_claim(study: &Study, who: &str) -> bool {
    let is_present = study.is_confirmed() || study.ownership.may_correct_id;
    study.ownership.is_from_lms || work::may_claim(&study.progress, who, is_present)
}

/// Returns the archived work in this browser. Under a learning management system there is none.
fn others(study: &Study) -> Vec<Work> {
    match Package::launched() {
        Some(_) => Vec::new(),
        None => storage::archived(&storage::key(&study.curriculum)),
    }
}

/// Removes the work of this student from a list, and returns it.
fn take_work_of(others: &mut Vec<Work>, who: &str, keyword: &str) -> Option<Work> {
    let is_own = |work: &Work| work::belongs_to(&work.progress, who, keyword);
    Some(others.remove(others.iter().rposition(is_own)?))
}

impl Course<'_> {
    /// Signs in as `who`, and starts the assignment if there is one. If `is_theirs`, the current
    /// progress is kept under that name.
    pub(super) fn start_work(&mut self, who: &str, is_theirs: bool) {
        let Some(study) = self.ui.place.study.clone() else {
            return;
        };
        if self.change_student(&study, who, study.assigned_keyword(), is_theirs) {
            self.update_study(|study| {
                study.change_ownership(|ownership| {
                    // Remove the student's name from the page's address.
                    if let Some(assignment) = &mut ownership.assignment {
                        assignment.student = None;
                    }
                });
                study.shows_name_form = false;
            });
            self.reopen_page();
        }
    }

    /// Opens the latest work that belongs to no student, and archives any student's work that is
    /// open.
    pub(super) fn start_practice(&mut self) {
        let Some(study) = self.ui.place.study.clone() else {
            return;
        };
        // The open work is practice already, so it stays open.
        if work::student(&study.progress).is_empty() {
            self.sign_in_student();
            return self.ask_name_if_needed();
        }
        let mut others = others(&study);
        let index = (others.iter()).rposition(|other| work::student(&other.progress).is_empty());
        let next = index.map(|index| others.remove(index)).unwrap_or_default();
        self.switch_to_work(next, study.work(), others);
    }

    /// Opens the work of the student `who`, and archives any other work that is open. Returns
    /// `false` if archiving fails.
    ///
    /// An empty `keyword` selects the student's latest work. `is_theirs` says that the student has
    /// claimed the open work as their own.
    fn change_student(&mut self, study: &Study, who: &str, keyword: &str, is_theirs: bool) -> bool {
        let current = study.work();
        let mut others = self::others(study);
        let keeps_open_work = Package::launched().is_some()
            || work::belongs_to(&current.progress, who, keyword)
            || is_theirs
                && may_claim(study, who)
                && work::keywords_agree(&current.progress.course, keyword);
        // Work under two different keywords must not be merged.
        let keyword = if keeps_open_work && keyword.is_empty() {
            &study.progress.course
        } else {
            keyword
        };
        let archived_work = take_work_of(&mut others, who, keyword);
        let (mut next, previous) = if keeps_open_work {
            (current, None)
        } else {
            (Work::default(), Some(current))
        };
        let archived_work = archived_work.unwrap_or_default();
        // Seeds depend on the keyword's letter case but grading does not, so existing work keeps
        // its spelling.
        let existing_spelling = [&next.progress.course, &archived_work.progress.course]
            .into_iter()
            .find(|spelling| !spelling.is_empty() && work::keywords_agree(spelling, keyword));
        let mut keyword = existing_spelling.map_or(keyword, String::as_str).to_owned();
        // New work without a keyword takes the student's keyword from the built-in course.
        if keyword.is_empty()
            && next.progress.steps.is_empty()
            && archived_work.progress.steps.is_empty()
        {
            keyword = storage::usual_keyword(who);
        }
        // Put the work under the student's name, and merge the student's archived work into it.
        let lessons = &study.curriculum;
        let withdrawn_answers = work::rename(&mut next.progress, who, &keyword, lessons)
            + next.absorb(archived_work, lessons);
        let renamed = next.progress.clone();
        if !self.replace_work(next, previous, others) {
            return false;
        }
        drafts::transfer(
            &study.progress,
            if keeps_open_work {
                &renamed
            } else {
                &study.progress
            },
        );
        self.sign_in();
        self.report_withdrawn(withdrawn_answers);
        true
    }

    /// Changes the student name or assignment keyword of the current progress.
    pub(super) fn rename_work(&mut self, who: Option<&str>, keyword: Option<&str>) {
        let Some(study) = self.ui.place.study.clone() else {
            return;
        };
        let is_name_given = who.is_some() || study.is_confirmed();
        let who = who.unwrap_or(&study.progress.who);
        let keyword = keyword.unwrap_or(&study.progress.course);
        let has_id = !Learner::of(&study.progress.who).id.is_empty();
        // Work with a student ID cannot be renamed to another student, so that student's work is
        // opened instead.
        if has_id && !may_claim(&study, who) {
            self.change_student(&study, who, keyword, false);
            return self.reopen_page();
        }
        let mut withdrawn = 0;
        self.record(|progress| withdrawn = work::rename(progress, who, keyword, &study.curriculum));
        self.transfer_drafts(&study.progress);
        if is_name_given {
            self.sign_in();
        } else {
            self.sign_in_student();
        }
        self.report_withdrawn(withdrawn);
    }

    /// Transfers the drafts of programs to the open work, after its name has changed from that in
    /// `before`.
    fn transfer_drafts(&self, before: &Progress) {
        if let Some(study) = &self.ui.place.study {
            drafts::transfer(before, &study.progress);
        }
    }

    /// Tells the student that `count` answers no longer count, because a change of name or keyword
    /// has changed their questions.
    fn report_withdrawn(&mut self, count: usize) {
        if count > 0 {
            self.show_info(t!(
                "Your variant depends on who you are and on the keyword, so {count:one question is|# questions are} open again.",
                count
            ));
        }
    }

    /// Opens the archived work at this index.
    pub(super) fn resume_work(&mut self, index: usize) {
        let Some(study) = self.ui.place.study.clone() else {
            return;
        };
        let mut others = others(&study);
        let chosen = study.ownership.others.get(index);
        let chosen = chosen.filter(|other| work::may_open(&study.progress, &other.progress));
        if let Some(index) = others.iter().position(|other| Some(other) == chosen) {
            let next = others.remove(index);
            self.switch_to_work(next, study.work(), others);
        }
    }

    /// Switches to `next`, and leaves the assignment unless `next` belongs to it.
    fn switch_to_work(&mut self, next: Work, previous: Work, others: Vec<Work>) {
        if self.replace_work(next, Some(previous), others) {
            self.sign_in_student();
            self.update_study(|study| {
                let progress = Rc::clone(&study.progress);
                study.change_ownership(|ownership| {
                    ownership
                        .assignment
                        .take_if(|assignment| !assignment.is_met_by(&progress));
                });
                study.shows_name_form = false;
            });
            self.reopen_page();
        }
    }

    /// Opens `next` and archives `previous`. Returns false, changing nothing, if archiving fails.
    fn replace_work(&mut self, next: Work, previous: Option<Work>, mut others: Vec<Work>) -> bool {
        let Some(study) = &self.ui.place.study else {
            return false;
        };
        // A student who has only begun a program has no answer yet, but needs their keyword again.
        let is_worth_keeping = |progress: &Progress| {
            !progress.steps.is_empty() || !progress.who.is_empty() && !progress.course.is_empty()
        };
        others.extend((previous.clone()).filter(|previous| is_worth_keeping(&previous.progress)));
        // A failure to archive matters only if the previous work has answers.
        let previous = previous.filter(|previous| !previous.progress.steps.is_empty());
        let is_saved = Package::launched().is_none()
            && storage::save_archived(&storage::key(&study.curriculum), &others);
        if previous.is_some() && !is_saved {
            self.show_error(t!("The earlier work cannot be set aside, because this browser's storage is full or blocked. Nothing was changed.").into());
            return false;
        }
        if previous.is_some() {
            self.show_info(t!("The earlier work is set aside in this browser.").into());
        }
        self.end_viewing();
        self.update_study(|study| {
            study.change_ownership(|ownership| {
                (ownership.journal, ownership.others) = (next.journal, others);
            });
        });
        self.replace_progress(next.progress);
        true
    }

    /// Deletes the current student's progress and journal.
    pub(super) fn delete_work(&mut self) {
        self.update_study(|study| {
            study.change_ownership(|ownership| ownership.journal = Journal::default());
        });
        self.replace_progress(Progress::default());
        self.ask_name_if_needed();
    }

    /// Imports a result code (a student's exported progress). If it may belong to another student,
    /// only displays it, without saving.
    ///
    /// A link is easily opened by accident, so its code is imported only if the local progress is
    /// blank or has the same student name.
    pub(super) fn restore_progress(&mut self, text: &str, is_link: bool) {
        let imported = match code::decode(text.trim()) {
            Ok((imported, _)) => imported,
            Err(problem) => {
                return self.show_error(t!("This code cannot be read: {problem}.", problem));
            }
        };
        self.end_viewing();
        let Some(study) = &self.ui.place.study else {
            return;
        };
        if let Some(lessons) = work::foreign_lessons(&imported, &study.curriculum) {
            return self.show_error(t!(
                "This code is from other lessons: {some}. Open them with your instructor's link or file, and paste the code under \"Hand in\".",
                some = clipped(&lessons)
            ));
        }
        let current = &*study.progress;
        let is_same_student =
            work::belongs_to(current, &imported.who, &imported.course) || *current == imported;
        let is_blank = current.steps.is_empty() && current.who.is_empty();
        if !work::may_merge(current, &imported) || is_link && !is_same_student && !is_blank {
            return self.view_work(imported);
        }
        let by = imported.who.clone();
        let steps = imported.steps.len();
        self.show_info(if by.is_empty() {
            t!(
                "The work in this code was restored: {steps:one step|# steps}.",
                steps
            )
        } else {
            t!(
                "The work of {by} was restored: {steps:one step|# steps}.",
                by,
                steps
            )
        });
        self.add_progress(imported);
    }

    /// Merges imported progress into the open work, and saves the result.
    fn add_progress(&mut self, imported: Progress) {
        if let Some(study) = &self.ui.place.study {
            let before = Rc::clone(&study.progress);
            let mut progress = (*before).clone();
            let withdrawn = work::merge(&mut progress, imported, &study.curriculum);
            self.replace_progress(progress);
            self.transfer_drafts(&before);
            // A restored code counts as giving the ID.
            self.sign_in_student();
            self.report_withdrawn(withdrawn);
            self.ask_name_if_needed();
        }
    }

    /// Shows imported progress without saving it. The open work is suspended until the viewing
    /// ends.
    fn view_work(&mut self, imported: Progress) {
        let mut journal = Journal::default();
        records::ensure_account(&mut journal);
        self.update_study(|study| {
            let open_work = study.work();
            study.change_ownership(|ownership| {
                (ownership.suspended, ownership.journal) = (Some(open_work), journal);
            });
            (study.progress, study.shows_name_form) = (Rc::new(imported), false);
        });
        self.notice = None;
        self.reopen_page();
    }

    /// Stops viewing a student's exported progress, if any, and returns to the locally saved
    /// progress.
    pub(super) fn end_viewing(&mut self) {
        self.update_study(|study| {
            if let Some(suspended_work) = study.ownership.suspended.clone() {
                study.change_ownership(|ownership| {
                    (ownership.suspended, ownership.journal) = (None, suspended_work.journal);
                });
                study.progress = Rc::new(suspended_work.progress);
            }
        });
        self.merge_other_tabs();
    }

    /// Saves the imported progress that is being viewed: merges it into the local progress if
    /// `merge`, otherwise switches to it.
    pub(super) fn keep_viewed_work(&mut self, merge: bool) {
        let Some(study) = self.ui.place.study.clone() else {
            return;
        };
        let Some(suspended_work) = study.ownership.suspended.clone() else {
            return;
        };
        let mut next = study.work();
        let mut others = others(&study);
        if merge && study.is_locked() {
            return;
        }
        if merge {
            self.end_viewing();
            return self.add_progress(next.progress);
        }
        let archived_work = take_work_of(&mut others, &next.progress.who, &next.progress.course);
        let withdrawn = next.absorb(archived_work.unwrap_or_default(), &study.curriculum);
        self.switch_to_work(next, suspended_work, others);
        self.report_withdrawn(withdrawn);
    }

    /// Opens the page again, with the form for the name if that is needed.
    pub(super) fn ask_name_if_needed(&mut self) {
        self.update_study(|study| study.shows_name_form = study.needs_name());
        self.reopen_page();
    }

    /// Reopens the current page, so that its runs get the learner's seeds.
    pub(super) fn reopen_page(&mut self) {
        if let Some(page) = self.ui.place.study.as_ref().map(|study| study.page) {
            apply_in_course(self, &CourseAction::Open(page), &Lessons);
        }
    }

    fn show_info(&mut self, text: String) {
        self.notice = Some(Notice::info(text));
    }
}
