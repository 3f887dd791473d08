//! Keeps drafts in local storage, or in memory while that is full, blocked or unreadable.

use crate::browser::{saving, window};
use quorumscope_model::edit::program_drafts::{Draft, Drafts, KEY};
use std::cell::RefCell;

thread_local! {
    static UNSAVED: RefCell<Vec<Draft>> = const { RefCell::new(Vec::new()) };
}

/// `None` if the entry is unreadable; such an entry is never overwritten.
fn stored() -> Option<Drafts> {
    serde_json::from_str(window::stored(KEY).as_deref().unwrap_or("[]")).ok()
}

fn with_unsaved(mut drafts: Drafts) -> Drafts {
    UNSAVED.with_borrow(|all| all.iter().rev().for_each(|it| drafts.save(it, None)));
    drafts
}

/// All drafts, including those of other tabs.
pub(super) fn read() -> Drafts {
    with_unsaved(stored().unwrap_or_default())
}

/// Changes the drafts and stores them.
pub(super) fn update(change: impl FnOnce(&mut Drafts)) {
    let before = stored();
    let mut drafts = with_unsaved(before.clone().unwrap_or_default());
    change(&mut drafts);
    let write = |drafts: &[Draft]| {
        before.is_some() && serde_json::to_string(drafts).is_ok_and(|it| saving::write(KEY, &it))
    };
    let is_saved = write(&drafts.0);
    let before = before.unwrap_or_default();
    drafts.0.retain(|it| !is_saved && !before.0.contains(it));
    UNSAVED.set(drafts.0);
}

/// Whether a draft would be lost with this page.
pub(super) fn has_unsaved() -> bool {
    UNSAVED.with_borrow(|all| !all.is_empty())
}
