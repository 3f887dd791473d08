//! Tests that the timeline of `run --summary` shows each event at its own time.

use super::run::summary;
use serde_json::json;

#[test]
fn a_lie_is_told_when_its_message_is_sent() {
    let text = summary(
        &json!({ "n": 7, "latency": 40, "workload": { "requests": 0 },
        "script": [
            { "do": "write", "value": "A" },
            { "at_ms": 100, "do": "crash", "node": 0 },
            { "do": "dictate", "from": 6, "to": 1, "kinds": ["view-change"], "choice": "false-prepared" },
            { "at_ms": 500, "do": "write", "value": "B" },
        ] }),
    );
    let line = |words: &str| text.lines().position(|line| line.contains(words));
    let order = ["Replica 6 is Byzantine", "0 crashes", "Replica 6 sends"].map(line);
    assert!(order[0].is_some() && order.is_sorted(), "{text}");
    let sending = text.lines().nth(order[2].unwrap()).unwrap();
    assert!(sending.contains("2.04"), "{text}");
}
