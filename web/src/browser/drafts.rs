//! Keeps the drafts of students' programs in local storage.
//!
//! If the storage is full, blocked or unreadable, the drafts stay in memory instead, and the
//! browser asks before the page is closed. Each draft has an owner, so that students who share a
//! browser see only their own drafts.

use super::lms::Package;
use super::{saving, window};
use gloo_events::EventListener;
use quorumscope_course::progress::Progress;
use quorumscope_model::edit::program_drafts::{Drafts, KEY, ProgramDraft};
use quorumscope_model::study::work;
use std::cell::{OnceCell, RefCell};

thread_local! {
    static UNSAVED: RefCell<Vec<ProgramDraft>> = const { RefCell::new(Vec::new()) };
    /// The listener that asks before the page is closed. It lives here because an unsaved draft
    /// outlasts its lab.
    static UNLOAD_GUARD: OnceCell<Option<EventListener>> = const { OnceCell::new() };
}

/// Returns the stored drafts, or `None` if the entry is unreadable. An unreadable entry is never
/// overwritten.
fn stored() -> Option<Drafts> {
    serde_json::from_str(window::stored(KEY).as_deref().unwrap_or("[]")).ok()
}

fn with_unsaved(mut drafts: Drafts) -> Drafts {
    UNSAVED.with_borrow(|all| all.iter().rev().for_each(|draft| drafts.save(draft, None)));
    drafts
}

/// Returns the owner of the drafts that belong with this course progress. A learner ID from a
/// learning management system takes precedence over the student in the progress.
pub(crate) fn owner(progress: &Progress) -> String {
    let learner = Package::launched().map(|package| package.learner.id);
    match learner.filter(|id| !id.is_empty()) {
        Some(id) => format!("lms {id}"),
        None => work::student(progress),
    }
}

/// Returns the drafts of one owner, including those that other tabs have stored.
pub(crate) fn read(owner: &str) -> Drafts {
    with_unsaved(stored().unwrap_or_default()).of(owner)
}

/// Returns whether the owner of this course progress has any drafts in lessons.
pub(crate) fn has_any(progress: &Progress) -> bool {
    read(&owner(progress))
        .0
        .iter()
        .any(|draft| draft.lesson.is_some())
}

/// Gives the drafts that were stored without an owner to the present student, if there is one.
pub(crate) fn adopt(progress: &Progress) {
    let student = owner(progress);
    if !student.is_empty() && read("").0.iter().any(|draft| draft.owner.is_none()) {
        update(|drafts| drafts.adopt(&student));
    }
}

/// Permanently gives the drafts of the owner of `from` to the owner of `to`.
pub(crate) fn transfer(from: &Progress, to: &Progress) {
    if has_any(from) {
        update(|drafts| drafts.transfer(&owner(from), &owner(to)));
    }
}

/// Applies `change` to the drafts and stores them. Drafts that cannot be stored stay in memory.
pub(crate) fn update(change: impl FnOnce(&mut Drafts)) {
    let stored_drafts = stored();
    let mut drafts = with_unsaved(stored_drafts.clone().unwrap_or_default());
    change(&mut drafts);
    // Nothing is written over an unreadable entry.
    let write = |drafts: &[ProgramDraft]| {
        stored_drafts.is_some()
            && serde_json::to_string(drafts).is_ok_and(|json| saving::write(KEY, &json))
    };
    let is_saved = write(&drafts.0);
    let stored_drafts = stored_drafts.unwrap_or_default();
    // After a failed write, the drafts that differ from the stored ones stay in memory.
    drafts
        .0
        .retain(|draft| !is_saved && !stored_drafts.0.contains(draft));
    UNSAVED.set(drafts.0);
    UNLOAD_GUARD.with(|guard| _ = guard.get_or_init(|| saving::guard_unload(has_unsaved)));
}

/// Returns whether closing the page would lose a draft.
pub(crate) fn has_unsaved() -> bool {
    UNSAVED.with_borrow(|all| !all.is_empty())
}
