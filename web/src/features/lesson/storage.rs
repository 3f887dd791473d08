//! Stores learners' work in local storage.
//!
//! Each curriculum has three entries: the progress of the current work, its journal, and an archive
//! of the work that was set aside.
//!
//! Several tabs may write the same entries. Each tab therefore remembers what it last read or
//! wrote, and uses that as the base for merging another tab's changes. Work that cannot be merged
//! is archived before it is overwritten. If the browser refuses to store the work, it is kept in
//! memory.

use crate::browser::{saving, window};
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::Task;
use quorumscope_course::progress::Progress;
use quorumscope_engine::base::json::parse;
use quorumscope_model::state::course::edited;
use quorumscope_model::study::tabs;
use quorumscope_model::study::work::{self, Journal, Work};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The storage key of the progress in the built-in course.
const KEY: &str = "quorumscope.progress.v1";

/// The storage key of the student who signed in last. Its value is empty once they have signed out,
/// and it is missing in a browser where no student has signed in.
const PRESENT: &str = "quorumscope.student.v1";

/// The storage key prefixes whose changes in other tabs concern this one.
pub(super) const PREFIXES: &[&str] = &[KEY, "quorumscope.journal.v1", PRESENT];

thread_local! {
    /// The stored work as this tab last read or wrote it, by key.
    static LAST_SYNCED: RefCell<BTreeMap<String, Work>> = const { RefCell::new(BTreeMap::new()) };
    /// The work that the browser refused to store, by key.
    static UNSAVED: RefCell<BTreeMap<String, Work>> = const { RefCell::new(BTreeMap::new()) };
}

fn last_synced(key: &str) -> Work {
    LAST_SYNCED
        .with_borrow(|by_key| by_key.get(key).cloned())
        .unwrap_or_default()
}

fn set_last_synced(key: &str, work: Work) {
    LAST_SYNCED.with_borrow_mut(|by_key| by_key.insert(key.into(), work));
}

/// Returns the storage key of the progress in a curriculum.
pub(super) fn key(curriculum: &Curriculum) -> String {
    if curriculum.is_built_in {
        KEY.into()
    } else {
        format!("{KEY}:{}", curriculum.id)
    }
}

fn journal_key(key: &str) -> String {
    key.replacen("progress", "journal", 1)
}

fn archive_key(key: &str) -> String {
    key.replacen("progress", "set-aside", 1)
}

fn document(key: &str) -> Value {
    let parsed = window::stored(key).and_then(|text| parse(&text).ok());
    parsed.unwrap_or_default()
}

fn work(progress: &Value, journal: Value) -> Option<Work> {
    Some(Work {
        progress: Progress::from_value(progress).ok()?,
        journal: serde_json::from_value(journal).unwrap_or_default(),
    })
}

fn stored(key: &str) -> Option<Work> {
    work(&document(key), document(&journal_key(key)))
}

/// Returns the student who signed in last, in any tab. The string is empty if they have signed out,
/// and `None` means that no student has ever signed in.
pub(super) fn present_student() -> Option<String> {
    window::stored(PRESENT)
}

/// Tells the other tabs who is at the computer. Anonymous practice stores nothing in a browser
/// where no student has signed in.
pub(super) fn set_present_student(student: &str) {
    let is_needed = !student.is_empty() || present_student().is_some();
    if is_needed && !saving::write(PRESENT, student) {
        // If the write fails, remove the previous student's entry, which would sign the new student
        // out at once.
        saving::remove(PRESENT);
    }
}

/// Returns the current and the archived progress in the built-in course, the latest first.
fn built_in_progress() -> impl Iterator<Item = Progress> {
    let works = stored(KEY)
        .into_iter()
        .chain(archived(KEY).into_iter().rev());
    works.map(|work| work.progress)
}

/// Returns whether a student has signed in to this browser.
///
/// Earlier versions did not record sign-ins, so a student's work in the built-in course, or among
/// the `others` of the open lessons, counts too.
pub(super) fn has_students(others: &[Work]) -> bool {
    let has_student = |progress: &Progress| !work::student(progress).is_empty();
    present_student().is_some()
        || others.iter().any(|other| has_student(&other.progress))
        || built_in_progress().any(|progress| has_student(&progress))
}

/// Returns the keyword of a student's work in the built-in course. The student's new work gets this
/// keyword if no link gives one.
pub(super) fn usual_keyword(who: &str) -> String {
    let latest = built_in_progress().find(|progress| work::belongs_to(progress, who, ""));
    latest.map(|progress| progress.course).unwrap_or_default()
}

/// Loads the saved progress. If there is none, starts afresh with the name from the built-in
/// course, unless that is a student's: somebody else may be at the computer by now.
pub(super) fn load(key: &str) -> Work {
    // Work that the browser refused to store is newer than the stored work.
    let unsaved = UNSAVED.with_borrow(|by_key| by_key.get(key).cloned());
    saving::PROGRESS_IS_UNSAVED.set(unsaved.is_some());
    if let Some(work) = unsaved {
        return work;
    }
    let work = stored(key).unwrap_or_else(|| {
        let practice = stored(KEY).filter(|built_in| work::student(&built_in.progress).is_empty());
        let Progress { who, course, .. } = practice.unwrap_or_default().progress;
        let progress = Progress {
            who,
            course,
            ..Progress::default()
        };
        let journal = Journal::default();
        Work { progress, journal }
    });
    set_last_synced(key, work.clone());
    work
}

/// Merges this tab's progress, `own`, with another tab's saved changes; `None` if there are none or
/// they cannot be merged.
pub(super) fn merged(curriculum: &Curriculum, own: &Work) -> Option<Work> {
    let key = key(curriculum);
    let base = last_synced(&key);
    let stored = stored(&key).filter(|work| *work != base)?;
    let is_free_text = |name: &str| {
        let step = curriculum.step(name);
        step.is_some_and(|step| matches!(step.task, Task::OwnWords))
    };
    // Fit all three versions to these lessons first, because the other tab may show another lesson
    // with the same step names.
    let [mut base, mut ours, mut theirs] = [base, own.clone(), stored.clone()];
    for work in [&mut base, &mut ours, &mut theirs] {
        let _ = edited::fit(curriculum, &mut work.progress);
    }
    let merged = tabs::merge(&base.progress, &ours, theirs, is_free_text)?;
    set_last_synced(&key, stored);
    // An earlier save has failed, so try again with the merged work.
    if saving::PROGRESS_IS_UNSAVED.get() {
        save(&key, &own.progress, &merged.progress, &merged.journal);
    }
    Some(merged)
}

/// Saves the current work; `before` is the progress that it replaces.
pub(super) fn save(key: &str, before: &Progress, progress: &Progress, journal: &Journal) {
    let work = Work {
        progress: progress.clone(),
        journal: journal.clone(),
    };
    let is_saved =
        archive_unmerged(key, before) && saving::write(key, &progress.to_value().to_string());
    saving::PROGRESS_IS_UNSAVED.set(!is_saved);
    if is_saved {
        window::store(&journal_key(key), &json!(journal).to_string());
        set_last_synced(key, stored(key).unwrap_or(work));
        UNSAVED.with_borrow_mut(|by_key| by_key.remove(key));
    } else {
        UNSAVED.with_borrow_mut(|by_key| by_key.insert(key.into(), work));
    }
}

/// Archives any stored work that this tab has not merged, such as another student's. Returns
/// `false` if that fails.
fn archive_unmerged(key: &str, before: &Progress) -> bool {
    let is_unmerged =
        |work: &Work| !work.progress.steps.is_empty() && work.progress != last_synced(key).progress;
    stored(key).filter(is_unmerged).is_none_or(|other| {
        let mut archive = archived(key);
        // Drop any archived copy of this tab's own work, or of the work that is added.
        archive.retain(|work| work.progress != *before && *work != other);
        archive.push(other);
        save_archived(key, &archive)
    })
}

/// Loads the archived work.
pub(super) fn archived(key: &str) -> Vec<Work> {
    let entries = document(&archive_key(key));
    let entries = entries.as_array().into_iter().flatten();
    entries
        .filter_map(|entry| work(&entry["progress"], entry["journal"].clone()))
        .collect()
}

/// Saves the archived work. Returns `false` if the storage is full or blocked.
pub(super) fn save_archived(key: &str, works: &[Work]) -> bool {
    let entry =
        |work: &Work| json!({ "progress": work.progress.to_value(), "journal": work.journal });
    let text = works.iter().map(entry).collect::<Value>().to_string();
    saving::write(&archive_key(key), &text)
}
