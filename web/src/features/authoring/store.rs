//! Saves the lesson editor's draft in the browser, with the drafts that it replaced.

use crate::browser::{saving, window};
use gloo_events::EventListener;
use quorumscope_model::edit::lesson_draft::LessonDraft;
use serde_json::{Value, json};

const TEXTS: &str = "quorumscope.lesson-draft.v1";
const IMAGES: &str = "quorumscope.lesson-draft.v1:images";
const EARLIER: &str = "quorumscope.lesson-draft.v1:earlier";
/// How many replaced drafts are kept.
pub(super) const MAX_EARLIER: usize = 10;

/// The drafts, and their state in local storage.
pub(super) struct Store {
    pub(super) draft: LessonDraft,
    /// Replaced drafts that had changes, the latest first.
    pub(super) earlier: Vec<LessonDraft>,
    /// The stored texts as this tab last saw them; another tab may have changed them since.
    seen: Option<String>,
    /// The entries whose last write failed.
    unsaved: Vec<&'static str>,
}

fn read(name: &str) -> Value {
    serde_json::from_str(&window::stored(name).unwrap_or_default()).unwrap_or_default()
}

fn stored_draft() -> Option<LessonDraft> {
    LessonDraft::restored(&read(TEXTS), &read(IMAGES))
}

fn stored_earlier() -> Vec<LessonDraft> {
    let list = read(EARLIER);
    let drafts = list.as_array().into_iter().flatten();
    drafts
        .filter_map(|draft| LessonDraft::restored(&draft[0], &draft[1]))
        .collect()
}

/// Calls back whenever another tab saves a draft.
pub(super) fn watch(changed: impl Fn() + 'static) -> Option<EventListener> {
    saving::watch(&[TEXTS], changed)
}

impl Store {
    /// The saved drafts, or the template.
    pub(super) fn load() -> Self {
        Self {
            draft: stored_draft()
                .unwrap_or_else(|| LessonDraft::lesson(super::controller::random())),
            earlier: stored_earlier(),
            seen: window::stored(TEXTS),
            unsaved: Vec::new(),
        }
    }

    /// Whether all drafts would survive a reload.
    pub(super) const fn is_saved(&self) -> bool {
        self.unsaved.is_empty()
    }

    /// Loads another tab's saved draft, unless this tab has unsaved changes; returns whether it
    /// did.
    pub(super) fn refresh(&mut self) -> bool {
        let stored = window::stored(TEXTS);
        let changed = self.is_saved() && stored.is_some() && stored != self.seen;
        if changed {
            *self = Self::load();
        }
        changed
    }

    /// Loads another tab's changes to the same lesson or course. Returns whether there were any.
    pub(super) fn follow(&mut self) -> bool {
        if self.is_saved() {
            self.earlier = stored_earlier();
        }
        let file = self.draft.file.clone();
        let changed = read(TEXTS)["main"] == self.draft.bundle.main && self.refresh();
        if self.draft.bundle.files.contains_key(&file) {
            self.draft.file = file;
        }
        changed
    }

    /// Saves the draft after a change of its texts.
    pub(super) fn save_texts(&mut self) {
        match window::stored(TEXTS) == self.seen {
            true => self.write_texts(),
            false => self.save(),
        }
    }

    /// Saves the draft with its images. What another tab has saved becomes an earlier draft.
    pub(super) fn save(&mut self) {
        self.keep_other_tabs_draft();
        self.write(IMAGES, &self.draft.images());
        self.write_texts();
    }

    /// Replaces the draft. If the old draft was modified, puts it first in `earlier` and returns
    /// true.
    pub(super) fn replace(&mut self, mut draft: LessonDraft) -> bool {
        // A class keeps its keyword from week to week.
        if !draft.terms.has_keyword() {
            draft.terms.keyword.clone_from(&self.draft.terms.keyword);
        }
        let old = std::mem::replace(&mut self.draft, draft);
        // Saving first frees the space of the old draft's images.
        self.save();
        let modified = old.modified;
        if modified {
            self.keep_earlier(old);
        }
        modified
    }

    pub(super) fn keep_earlier(&mut self, draft: LessonDraft) {
        self.change_earlier(|earlier| {
            earlier.retain(|other| other.bundle != draft.bundle);
            earlier.insert(0, draft);
            earlier.truncate(MAX_EARLIER);
        });
    }

    pub(super) fn take_earlier(&mut self, index: usize) -> Option<LessonDraft> {
        let draft = self.earlier.get(index)?.clone();
        self.change_earlier(|earlier| earlier.retain(|other| *other != draft));
        if !self.is_saved() {
            self.save();
        }
        Some(draft)
    }

    fn keep_other_tabs_draft(&mut self) {
        if window::stored(TEXTS) != self.seen
            && let Some(other) = stored_draft().filter(|other| other.modified)
        {
            // Two tabs that take turns would otherwise fill the list with outdated copies.
            let seen = self.seen.clone();
            self.change_earlier(|all| all.retain(|it| Some(it.texts().to_string()) != seen));
            self.keep_earlier(other);
        }
    }

    fn change_earlier(&mut self, change: impl FnOnce(&mut Vec<LessonDraft>)) {
        if !self.unsaved.contains(&EARLIER) {
            self.earlier = stored_earlier();
        }
        change(&mut self.earlier);
        let drafts = self.earlier.iter();
        let list = drafts
            .map(|draft| json!([draft.texts(), draft.images()]))
            .collect();
        self.write(EARLIER, &Value::Array(list));
    }

    fn write_texts(&mut self) {
        self.write(TEXTS, &self.draft.texts());
        self.seen = window::stored(TEXTS);
    }

    fn write(&mut self, name: &'static str, value: &Value) {
        self.unsaved.retain(|other| *other != name);
        if !saving::write(name, &value.to_string()) {
            self.unsaved.push(name);
        }
    }
}
