//! Saves the lesson editor's drafts in the browser's database.
//!
//! Each draft is a record of its own, so starting a draft overwrites no other, and nothing is
//! deleted to make room. Every save writes a new record and deletes the one that it continues, in
//! one transaction. So if two tabs continue the same version, both results are kept.
//!
//! Images are large and rarely change. They are a separate entry, which a record names.

mod migration;

use crate::browser::database::Database;
use crate::browser::{saving, tasks, window};
use gloo_events::EventListener;
use quorumscope_model::edit::lesson_draft::LessonDraft;
use serde_json::{Value, json};
use std::rc::Rc;
use yew::Callback;

/// The prefixes of the keys in the database.
const RECORDS: &str = "lesson-draft:";
const IMAGES: &str = "lesson-images:";
/// A key that is used in two storages. In session storage, it holds the identifier of this tab's
/// draft. In local storage, it holds a value that changes with every save, which notifies the other
/// tabs.
const MARKER: &str = "quorumscope.lesson-draft.v2";

/// A saved version of a draft.
#[derive(Clone)]
pub(super) struct Record {
    key: String,
    /// The identifier that all versions of the draft share.
    id: String,
    /// The database key of the draft's images.
    images: String,
    saved_ms: f64,
    /// The draft, which lacks its images until [`Record::with_images`] has loaded them.
    pub(super) draft: LessonDraft,
}

fn unique(prefix: &str) -> String {
    format!("{prefix}{:016x}", getrandom::u64().unwrap_or_default())
}

fn session_storage() -> Option<web_sys::Storage> {
    web_sys::window()?.session_storage().ok()?
}

impl Record {
    /// Creates a record with fresh keys, without saving it yet.
    fn new(draft: LessonDraft) -> Self {
        Self {
            key: unique(RECORDS),
            id: unique(""),
            images: unique(IMAGES),
            saved_ms: js_sys::Date::now(),
            draft,
        }
    }

    fn parse(key: String, text: &str) -> Option<Self> {
        let value: Value = serde_json::from_str(text).ok()?;
        Some(Self {
            key,
            id: value["id"].as_str()?.into(),
            images: value["images"].as_str()?.into(),
            saved_ms: value["saved_ms"].as_f64()?,
            draft: LessonDraft::restored(&value["texts"], &Value::Null)?,
        })
    }

    fn put_texts(&self, database: &Database) {
        let value = json!({ "id": self.id, "images": self.images, "saved_ms": self.saved_ms,
            "texts": self.draft.texts() });
        database.put(&self.key, &value.to_string());
    }

    fn put_images(&self, database: &Database) {
        database.put(&self.images, &self.draft.images().to_string());
    }

    async fn with_images(mut self, database: &Database) -> Self {
        let text = database.read(&self.images).await.remove(&self.images);
        let images: Value = serde_json::from_str(&text.unwrap_or_default()).unwrap_or_default();
        if let Some(complete_draft) = LessonDraft::restored(&self.draft.texts(), &images) {
            self.draft = complete_draft;
        }
        self
    }
}

/// Reads all records, the latest first.
async fn records(database: &Database) -> Vec<Record> {
    let entries = database.read(RECORDS).await.into_iter();
    let mut parsed: Vec<Record> = entries
        .filter_map(|(key, text)| Record::parse(key, &text))
        .collect();
    parsed.sort_by(|one, other| other.saved_ms.total_cmp(&one.saved_ms));
    parsed
}

/// What the database held when [`Store::look`] read it.
#[derive(Clone)]
pub(super) struct Snapshot {
    /// The store's revision at that time.
    revision: u64,
    records: Vec<Record>,
    /// The version with which another tab has continued the open draft.
    successor: Option<Record>,
}

/// The open draft and the earlier ones.
pub(super) struct Store {
    pub(super) draft: LessonDraft,
    /// The other drafts, the latest first.
    pub(super) earlier: Vec<Record>,
    /// The record of the open draft; `None` if it has none yet, or another tab has deleted it.
    record: Option<Record>,
    /// The number of changes that this tab has made, by which an outdated snapshot is recognised.
    revision: u64,
    database: Rc<Database>,
    /// Called when saving begins to fail, or succeeds again.
    pub(super) on_status: Callback<()>,
    _unload_guard: Option<EventListener>,
}

/// Calls `changed` whenever another tab saves a draft.
pub(super) fn watch(changed: impl Fn() + 'static) -> Option<EventListener> {
    saving::watch(&[MARKER], changed)
}

impl Default for Store {
    /// Creates a store that holds the lesson template and no earlier drafts.
    fn default() -> Self {
        let database = Rc::new(Database::default());
        let guarded = Rc::clone(&database);
        Self {
            draft: LessonDraft::lesson(super::controller::random()),
            earlier: Vec::new(),
            record: None,
            revision: 0,
            database,
            on_status: Callback::noop(),
            _unload_guard: saving::guard_unload(move || guarded.has_unsaved()),
        }
    }
}

impl Store {
    /// Opens the draft that this tab had before a reload, or else the latest, or else the template.
    pub(super) async fn load() -> Self {
        let mut store = Self::default();
        // If the unused images cannot be deleted, they only take up room.
        drop(store.database.delete_unused(IMAGES, RECORDS).await);
        migration::migrate(&store.database).await;
        store.earlier = records(&store.database).await;
        let tab_draft_id = session_storage().and_then(|storage| storage.get_item(MARKER).ok()?);
        let index =
            (store.earlier.iter()).position(|record| Some(&record.id) == tab_draft_id.as_ref());
        if !store.earlier.is_empty() {
            let record = store.earlier.remove(index.unwrap_or(0));
            let record = record.with_images(&store.database).await;
            store.open(record);
        }
        store
    }

    /// Returns `false` if the browser has failed to store a change.
    pub(super) fn is_saved(&self) -> bool {
        !self.database.has_failed()
    }

    /// Reads what other tabs have saved.
    pub(super) fn look(&self) -> impl Future<Output = Snapshot> + use<> {
        let database = Rc::clone(&self.database);
        let revision = self.revision;
        let open_record = self.record.clone();
        async move {
            let records = records(&database).await;
            // If the open record is gone, another tab may have saved a later version under the same
            // identifier.
            let replaced = open_record
                .filter(|open_record| records.iter().all(|other| other.key != open_record.key));
            let continuation = replaced
                .and_then(|open_record| records.iter().find(|other| other.id == open_record.id));
            let successor = match continuation.cloned() {
                Some(record) => Some(record.with_images(&database).await),
                None => None,
            };
            Snapshot {
                revision,
                records,
                successor,
            }
        }
    }

    /// Adopts the changes that other tabs have made. Returns whether the open draft has changed.
    ///
    /// The snapshot is ignored if this tab has saved something since the snapshot was taken.
    pub(super) fn follow(&mut self, snapshot: Snapshot) -> bool {
        if snapshot.revision != self.revision {
            return false;
        }
        let has_changed = snapshot.successor.is_some();
        if let Some(mut successor) = snapshot.successor {
            // Stay in the same file if the new version still has it.
            if successor.draft.bundle.files.contains_key(&self.draft.file) {
                successor.draft.file.clone_from(&self.draft.file);
            }
            self.open(successor);
        }
        // The open draft is not an earlier one. If its record is missing, another tab has deleted
        // it.
        self.earlier = snapshot.records;
        let key = self.record.as_ref().map(|record| &record.key);
        let index = (self.earlier.iter()).position(|other| Some(&other.key) == key);
        match index {
            Some(index) => drop(self.earlier.remove(index)),
            None => self.record = None,
        }
        has_changed
    }

    /// Saves the draft after a change of its texts.
    pub(super) fn save_texts(&mut self) {
        self.save_version(false);
    }

    /// Saves the draft with its images.
    pub(super) fn save(&mut self) {
        self.save_version(true);
    }

    /// Replaces the open draft's record with a new one. The images are written only if they are
    /// new, or if the draft had no record.
    fn save_version(&mut self, has_new_images: bool) {
        let mut next = Record::new(self.draft.clone());
        let previous = self.record.take();
        if let Some(previous) = &previous {
            next.id.clone_from(&previous.id);
            self.database.delete(&previous.key);
        }
        match previous.filter(|_| !has_new_images) {
            Some(previous) => next.images = previous.images,
            None => next.put_images(&self.database),
        }
        next.put_texts(&self.database);
        self.set_record(next);
        self.flush();
    }

    /// Opens a new draft. Returns the previous draft's record, or `None` if that draft had no
    /// changes to keep.
    pub(super) fn start(&mut self, mut draft: LessonDraft) -> Option<Record> {
        // Carry over the keyword for marked work, since a class uses the same one from week to
        // week.
        if !draft.terms.has_keyword() {
            draft.terms.keyword.clone_from(&self.draft.terms.keyword);
        }
        let previous = self.close();
        self.draft = draft;
        self.save();
        previous
    }

    /// Loads the images of an earlier draft, for [`Self::restore`].
    pub(super) fn fetch(&self, record: Record) -> impl Future<Output = Record> + use<> {
        let database = Rc::clone(&self.database);
        async move { record.with_images(&database).await }
    }

    /// Opens an earlier draft. Returns the previous one, as [`Self::start`] does.
    pub(super) fn restore(&mut self, record: Record) -> Option<Record> {
        let previous = self.close();
        self.earlier.retain(|other| other.key != record.key);
        self.open(record);
        // Saving makes it the latest draft, which a new tab opens.
        self.save_texts();
        previous
    }

    /// Moves the open draft to the earlier drafts and returns its record. A draft without changes
    /// is deleted instead.
    fn close(&mut self) -> Option<Record> {
        if !self.draft.modified {
            self.database.delete(&self.record.take()?.key);
            return None;
        }
        if self.record.is_none() {
            self.save();
        }
        let record = self.record.take()?;
        self.earlier.insert(0, record.clone());
        Some(record)
    }

    /// Deletes an earlier draft. Its images stay until an editor is next loaded.
    pub(super) fn delete(&mut self, record: &Record) {
        self.earlier.retain(|other| other.key != record.key);
        self.database.delete(&record.key);
        self.flush();
    }

    /// Undoes [`Self::delete`].
    pub(super) fn undelete(&mut self, record: Record) {
        record.put_texts(&self.database);
        self.earlier.insert(0, record);
        self.flush();
    }

    fn open(&mut self, record: Record) {
        self.draft = record.draft.clone();
        self.set_record(record);
    }

    fn set_record(&mut self, record: Record) {
        if let Some(storage) = session_storage() {
            drop(storage.set_item(MARKER, &record.id));
        }
        self.record = Some(record);
    }

    /// Writes the pending changes in the background, and then notifies the other tabs.
    fn flush(&mut self) {
        self.revision += 1;
        let database = Rc::clone(&self.database);
        let on_status = self.on_status.clone();
        tasks::spawn(async move {
            let had_failed = database.has_failed();
            if database.flush().await {
                window::store(MARKER, &unique(""));
            }
            if database.has_failed() != had_failed {
                on_status.emit(());
            }
        });
    }
}
