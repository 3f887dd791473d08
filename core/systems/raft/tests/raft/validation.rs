//! Tests that invalid settings of Raft are rejected with a message that names the field and the
//! valid values.

use quorumscope_engine::scenario::Scenario;
use serde_json::json;

#[test]
fn validation_errors_name_the_field() {
    for (settings, field, says) in [
        (
            json!({ "election_min_ms": 900 }),
            "settings.election_max_ms",
            "at least election_min_ms",
        ),
        (
            json!({ "heartbeat_ms": 0.5 }),
            "settings.heartbeat_ms",
            "at least 1 ms",
        ),
        (
            json!({ "logs": [12, 21] }),
            "settings.logs",
            "never decrease",
        ),
        (
            json!({ "logs": [12, 22] }),
            "settings.logs",
            "identical up to that index",
        ),
        (
            json!({ "logs": [102] }),
            "settings.logs",
            "digits from 1 to 9",
        ),
        (
            json!({ "logs": [1, 1, 1, 1, 1, 1] }),
            "settings.logs",
            "6 entries for 5 servers",
        ),
        (
            json!({ "logs": [3], "terms": [2] }),
            "settings.terms",
            "earlier term than its last log entry",
        ),
        (
            json!({ "logs": [3], "terms": [3, 1, 1, 1, 1] }),
            "settings.terms",
            "a majority",
        ),
        (json!({ "votes": [5] }), "settings.votes", "no server 5"),
    ] {
        let document = json!({ "protocol": "raft", "settings": settings });
        let problem = Scenario::from_value(&document).unwrap_err().to_string();
        assert!(
            problem.contains(field) && problem.contains(says),
            "{settings}: {problem}"
        );
    }
    let client = json!({ "protocol": "raft", "script": [{ "do": "members", "members": [0, 5] }] });
    let problem = Scenario::from_value(&client).unwrap_err().to_string();
    assert!(
        problem.contains("members[1]") && problem.contains("from 0 to 4"),
        "{problem}"
    );
}
