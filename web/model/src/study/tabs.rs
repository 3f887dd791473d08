//! Merges the work that a learner has done in two browser tabs.
//!
//! All tabs share one storage, so another tab may have saved since this tab loaded the work. The
//! merge is three-way: it compares this tab's work and the stored work with the version that this
//! tab started from, and keeps the changes of both.

use super::work::{Work, may_merge};
use quorumscope_course::progress::Progress;

/// The maximum length of a free-text answer, in characters.
pub(crate) const MAX_ANSWER_CHARS: usize = 4000;

/// Joins two versions of an answer into one text that contains both.
pub fn joined(first: &str, second: &str) -> String {
    match (first.contains(second), second.contains(first)) {
        (true, _) => first.into(),
        (_, true) => second.into(),
        _ => format!("{first}\n\n{second}"),
    }
}

/// Returns the learner's name and the assignment keyword, which together identify whose progress
/// this is.
pub fn owner(progress: &Progress) -> (&str, &str) {
    (&progress.who, &progress.course)
}

/// Returns whether `later` derives from `base`: the same learner continued it, added a name to it,
/// or reset it.
fn continues(base: &Progress, later: &Progress) -> bool {
    let keeps_all_steps = (base.steps.iter()).all(|(name, _)| later.steps.contains_key(name));
    owner(base) == owner(later)
        || *later == Progress::default()
        || may_merge(base, later) && keeps_all_steps
}

/// Applies this tab's changes since `base` to the `stored` work.
///
/// On a conflict, the stored graded answer wins, and free-text answers are joined. `is_text` says
/// whether a step has a free-text answer. Returns `None` if the owners differ or a joined text is
/// too long.
pub fn merge(
    base: &Progress,
    this_tab: &Work,
    mut stored: Work,
    is_text: impl Fn(&str) -> bool,
) -> Option<Work> {
    if owner(&this_tab.progress) != owner(base) || !continues(base, &stored.progress) {
        return None;
    }
    let merged = &mut stored.progress;
    for (name, record) in &this_tab.progress.steps {
        let is_changed = |progress: &Progress| {
            (progress.steps.get(name), progress.typed(name))
                != (base.steps.get(name), base.typed(name))
        };
        if !is_changed(&this_tab.progress) {
            continue;
        }
        let typed = this_tab.progress.typed(name);
        // This tab's answer wins, unless the other tab has also changed and finished the step.
        if !is_changed(merged) || !merged.is_done(name) {
            merged.steps.insert(name.clone(), record.clone());
            if let Some(typed) = typed {
                merged.words.insert(name.clone(), typed.into());
            }
        } else if is_text(name) {
            let joined_text = joined(merged.typed(name).unwrap_or(""), typed.unwrap_or(""));
            if joined_text.chars().count() > MAX_ANSWER_CHARS {
                return None;
            }
            merged.record_words(name, &joined_text);
        } else {
            continue;
        }
        if let Some(time) = this_tab.journal.times.get(name) {
            stored.journal.times.insert(name.clone(), time.clone());
        }
    }
    Some(stored)
}
