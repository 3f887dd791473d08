//! Tests which assumption a report names if several are not met.

use quorumscope_testkit::report_on;
use serde_json::json;

#[test]
fn a_partition_is_named_before_an_unsuitable_timeout() {
    let settings = json!({"timeout_ms": 600});
    let script = json!([{"do": "isolate", "node": 1}]);
    let report =
        report_on(&json!({"protocol": "election", "settings": settings, "script": script}));
    let why = report["properties"][0]["why_not_guaranteed"].to_string();
    assert!(why.contains("partitioned"), "{why}");
}
