//! Each lesson shows what it is about: with copies that count for a time, and until a change.

use super::scenario;
use quorumscope_testkit::judge::hold_to_lessons;
use serde_json::json;

#[test]
fn every_lesson_shows_what_it_is_about() {
    for fields in [
        json!({}),
        json!({ "settings": { "coherence": "invalidate" } }),
        json!({ "cast": { "edges": 0 } }),
    ] {
        hold_to_lessons(&scenario(&fields));
    }
}
