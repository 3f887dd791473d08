//! Moves the drafts that versions up to 0.23 kept in local storage into the database.

use super::Record;
use crate::browser::database::Database;
use crate::browser::{saving, window};
use quorumscope_model::edit::lesson_draft::LessonDraft;
use serde_json::Value;

const TEXTS: &str = "quorumscope.lesson-draft.v1";
const IMAGES: &str = "quorumscope.lesson-draft.v1:images";
const EARLIER: &str = "quorumscope.lesson-draft.v1:earlier";

fn read(key: &str) -> Value {
    serde_json::from_str(&window::stored(key).unwrap_or_default()).unwrap_or_default()
}

/// Moves any old drafts into the database. They are removed from local storage only once the
/// database has stored them.
pub(super) async fn migrate(database: &Database) {
    let open_draft = LessonDraft::restored(&read(TEXTS), &read(IMAGES));
    let list = read(EARLIER);
    let earlier = list.as_array().into_iter().flatten();
    let earlier = earlier.filter_map(|entry| LessonDraft::restored(&entry[0], &entry[1]));
    let drafts: Vec<LessonDraft> = open_draft.into_iter().chain(earlier).collect();
    if drafts.is_empty() {
        return;
    }
    let now = js_sys::Date::now();
    for (age, draft) in drafts.into_iter().enumerate() {
        let mut record = Record::new(draft);
        // The old list had no dates, so these timestamps only preserve its order.
        record.saved_ms = now - age as f64;
        record.put_images(database);
        record.put_texts(database);
    }
    if database.flush().await {
        for key in [TEXTS, IMAGES, EARLIER] {
            saving::remove(key);
        }
    }
}
