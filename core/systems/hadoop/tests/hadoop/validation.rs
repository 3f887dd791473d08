//! Invalid scenarios are rejected with the field and a remedy.

use quorumscope_engine::scenario::Scenario;
use serde_json::{Value, json};

/// Returns the path of the rejected field, and the error message.
fn validation_error(fields: &Value) -> (String, String) {
    let mut document = json!({ "protocol": "hadoop" });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    match Scenario::from_value(&document) {
        Ok(_) => panic!("{document} is taken"),
        Err(error) => (error.path.clone(), error.message.clone()),
    }
}

#[test]
fn a_custom_text_has_limits() {
    for (settings, path, expected) in [
        (json!({ "text": " \n" }), "text", "is empty"),
        (json!({ "text": 7 }), "text", "must be text"),
        (json!({ "text": "a\u{0}" }), "text", "control characters"),
        (
            json!({ "text": "a ".repeat(1001) }),
            "text",
            "the limit is 2000",
        ),
        (json!({ "text": "a\nb", "blocks": 3 }), "blocks", "or be 2"),
        (json!({ "text": "a", "words": 3 }), "words", "left out"),
    ] {
        let (field, message) = validation_error(&json!({ "settings": settings }));
        assert_eq!(field, format!("settings.{path}"), "{message}");
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn invalid_clusters_are_rejected() {
    for (fields, path, expected) in [
        (
            json!({ "cast": { "workers": 0 } }),
            "cast.workers",
            "from 1 to 1000",
        ),
        (
            json!({ "cast": { "standbys": 2 } }),
            "cast.standbys",
            "from 0 to 1",
        ),
        (
            json!({ "settings": { "replication": 5 } }),
            "settings.replication",
            "at most 4",
        ),
        (
            json!({ "settings": { "blocks": 100_000, "reduces": 100 } }),
            "settings.reduces",
            "at most 20",
        ),
        (
            json!({ "settings": { "standby": "pair" } }),
            "settings.standby",
            "cast.standbys",
        ),
        (
            json!({ "cast": { "standbys": 1 }, "settings": { "standby": "none" } }),
            "settings.standby",
            "quorum",
        ),
        (
            json!({ "settings": { "heartbeat_ms": 3000 } }),
            "settings.dead_after_ms",
            "longer than heartbeat_ms",
        ),
    ] {
        let (field, message) = validation_error(&fields);
        assert_eq!(field, path, "{fields}: {message}");
        assert!(message.contains(expected), "{fields}: {message}");
    }
}
