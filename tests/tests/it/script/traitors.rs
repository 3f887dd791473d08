//! Which nodes a script makes Byzantine, and from when.

use super::document;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_tests::read;
use serde_json::json;

#[test]
fn a_node_is_a_traitor_from_its_earliest_behaviour_or_lie() {
    let script = json!([
        { "at_ms": 300, "do": "corrupt", "node": 1, "behaviour": "silent" },
        { "at_ms": 100, "do": "dictate", "from": 1, "to": 0, "choice": "withhold" },
        { "at_ms": 200, "do": "corrupt", "node": 2, "behaviour": "silent" },
        { "at_ms": 0, "do": "corrupt", "node": "leader", "behaviour": "silent" },
        { "at_ms": 0, "do": "crash", "node": 3 },
    ]);
    let scenario = read(&document("pbft", &script));
    let traitors_by = |ms| {
        let traitors = scenario.byzantine_by(Time::ZERO + Span::from_ms(ms));
        Vec::from_iter(traitors.map(|node| node.0))
    };
    assert!(traitors_by(99).is_empty());
    assert_eq!(traitors_by(100), [1]);
    assert_eq!(traitors_by(200), [1, 2]);
}
