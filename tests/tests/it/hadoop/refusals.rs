//! What cannot be is refused, with the field and what would be right.

use quorumscope_core::scenario::Scenario;
use quorumscope_tests::systems;
use serde_json::{Value, json};

/// The field that is refused, and why.
fn refused(fields: &Value) -> (String, String) {
    let _ = systems();
    let mut document = json!({ "protocol": "hadoop" });
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    match Scenario::from_value(&document) {
        Ok(_) => panic!("{document} is taken"),
        Err(problem) => (problem.path.clone(), problem.message.clone()),
    }
}

#[test]
fn impossible_teams_are_refused_with_what_would_be_right() {
    for (fields, path, says) in [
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
        (
            json!({ "script": [{ "do": "corrupt", "node": 1, "behaviour": "corrupt-reply" }] }),
            "script[0].behaviour",
            "trust each other",
        ),
    ] {
        let (field, why) = refused(&fields);
        assert_eq!(field, path, "{fields}: {why}");
        assert!(why.contains(says), "{fields}: {why}");
    }
}
