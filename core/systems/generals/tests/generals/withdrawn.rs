//! Tests which assumption a report names if several are not met.

use quorumscope_testkit::report_on;
use serde_json::json;

#[test]
fn a_withdrawn_guarantee_names_the_assumption_that_matters() {
    let flip = |node: u16| json!({"do": "corrupt", "node": node, "behaviour": "flip"});
    let cut = json!({"do": "cut", "from": 0, "to": 1});
    let crash = json!({"at_ms": 10, "do": "crash", "node": 1});
    let restart = json!({"at_ms": 84, "do": "restart", "node": 1});
    for (script, expected) in [
        (json!([flip(2), flip(3), cut]), "need 7 generals"),
        (json!([flip(3), cut]), "reliable links"),
        (json!([flip(3), crash, restart]), "fails in any way"),
    ] {
        let report = report_on(&json!({"protocol": "generals", "nodes": 4, "script": script}));
        for property in 0..2 {
            let why = report["properties"][property]["why_not_guaranteed"].to_string();
            assert!(why.contains(expected), "{why}");
        }
    }
}

#[test]
fn a_restart_within_the_bound_keeps_agreement_guaranteed() {
    for algorithm in ["om", "sm", "king3", "king2"] {
        for (node, at_ms) in [(0, 0), (0, 58), (1, 0), (1, 58), (1, 150)] {
            let script = json!([{"do": "corrupt", "node": 3, "behaviour": "split"},
                {"at_ms": at_ms, "do": "restart", "node": node}]);
            let report = report_on(&json!({"protocol": "generals", "nodes": 9,
                "settings": {"algorithm": algorithm}, "script": script}));
            for property in 0..=node {
                let found = &report["properties"][property];
                assert!(
                    found["guaranteed"] == true && found["holds"] == true,
                    "{algorithm} {script}: {found}"
                );
            }
        }
    }
}
