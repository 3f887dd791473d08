//! Keeps the drafts of programs in local storage, or in memory while that is full, blocked or unreadable.

use super::lms::Package;
use super::{saving, window};
use gloo_events::EventListener;
use quorumscope_course::progress::Progress;
use quorumscope_model::edit::program_drafts::{Drafts, KEY, ProgramDraft};
use quorumscope_model::study::work;
use std::cell::{OnceCell, RefCell};

thread_local! {
    static UNSAVED: RefCell<Vec<ProgramDraft>> = const { RefCell::new(Vec::new()) };
    /// An unsaved draft outlasts its lab, so the question before closing must do so too.
    static UNLOAD_GUARD: OnceCell<Option<EventListener>> = const { OnceCell::new() };
}

/// `None` if the entry is unreadable; such an entry is never overwritten.
fn stored() -> Option<Drafts> {
    serde_json::from_str(window::stored(KEY).as_deref().unwrap_or("[]")).ok()
}

fn with_unsaved(mut drafts: Drafts) -> Drafts {
    UNSAVED.with_borrow(|all| all.iter().rev().for_each(|it| drafts.save(it, None)));
    drafts
}

/// Who owns the drafts that go with some progress.
pub(crate) fn owner(progress: &Progress) -> String {
    let learner = Package::launched().map(|package| package.learner.id);
    match learner.filter(|id| !id.is_empty()) {
        Some(id) => format!("lms {id}"),
        None => work::student(progress),
    }
}

/// The drafts of one owner, including those of other tabs.
pub(crate) fn read(owner: &str) -> Drafts {
    with_unsaved(stored().unwrap_or_default()).of(owner)
}

/// Whether drafts in lessons go with some progress.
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

/// Gives the drafts that go with some progress to the owner of other progress, for good.
pub(crate) fn transfer(from: &Progress, to: &Progress) {
    if has_any(from) {
        update(|drafts| drafts.transfer(&owner(from), &owner(to)));
    }
}

/// Changes the drafts and stores them.
pub(crate) fn update(change: impl FnOnce(&mut Drafts)) {
    let before = stored();
    let mut drafts = with_unsaved(before.clone().unwrap_or_default());
    change(&mut drafts);
    let write = |drafts: &[ProgramDraft]| {
        before.is_some() && serde_json::to_string(drafts).is_ok_and(|it| saving::write(KEY, &it))
    };
    let is_saved = write(&drafts.0);
    let before = before.unwrap_or_default();
    drafts.0.retain(|it| !is_saved && !before.0.contains(it));
    UNSAVED.set(drafts.0);
    UNLOAD_GUARD.with(|guard| _ = guard.get_or_init(|| saving::guard_unload(has_unsaved)));
}

/// Whether a draft would be lost with this page.
pub(crate) fn has_unsaved() -> bool {
    UNSAVED.with_borrow(|all| !all.is_empty())
}
