//! Tests which offences the audit finds among the generals.

use quorumscope_engine::registry::presets::find;
use quorumscope_testkit::channels::with;
use quorumscope_testkit::report_on;
use serde_json::{Value, json};

fn findings(document: Value) -> Value {
    let audited = json!({ "protocol": "generals", "settings": { "audit": true } });
    report_on(&with(document, &audited))["accountability"].take()
}

fn preset(name: &str) -> Value {
    findings(find(name).expect("a preset").scenario().to_value())
}

fn each(findings: &Value, list: &str) -> Value {
    let nodes = findings["nodes"]
        .as_array()
        .expect("part of a report")
        .iter();
    nodes.map(|node| node[list].clone()).collect()
}

#[test]
fn oral_messages_leave_three_generals_without_knowledge() {
    let found = preset("three-generals-traitor");
    assert_eq!(each(&found, "knows"), json!([[], []]));
    assert_eq!(found["culprits"], json!([]));
}

#[test]
fn both_lieutenants_prove_a_commander_who_signed_two_orders() {
    let found = preset("sealed-orders");
    assert_eq!(each(&found, "proves"), json!([[0], [0]]));
    assert_eq!(found["proofs"][0]["offence"], "double-order");
    assert_eq!(found["culprits"], json!([0]));
}

#[test]
fn a_lieutenant_who_relays_two_signed_orders_commits_no_offence() {
    let found = findings(json!({ "settings": { "algorithm": "sm", "m": 2 },
        "script": [{ "do": "corrupt", "node": 0, "behaviour": "both" }] }));
    assert_eq!(found["culprits"], json!([0]));
}

#[test]
fn two_oral_orders_on_one_path_are_known_and_not_proved() {
    let found =
        findings(json!({ "script": [{ "do": "corrupt", "node": 3, "behaviour": "both" }] }));
    assert_eq!(each(&found, "knows"), json!([[], [3], [3]]));
    assert_eq!(each(&found, "proves"), json!([[], [], []]));
}

#[test]
fn a_commander_whose_order_is_missing_is_suspected_under_every_algorithm() {
    for algorithm in ["om", "sm", "king3", "king2"] {
        let document =
            |script: Value| json!({ "settings": { "algorithm": algorithm }, "script": script });
        let found = findings(document(json!([{ "do": "cut", "from": 0, "to": 2 }])));
        assert_eq!(
            each(&found, "suspects"),
            json!([[], [], [0], []]),
            "{algorithm}"
        );
        let found = findings(document(json!([])));
        assert_eq!(
            each(&found, "suspects"),
            json!([[], [], [], []]),
            "{algorithm}"
        );
    }
}
