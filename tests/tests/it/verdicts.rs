//! The report fields common to all systems: property statuses, stalls and node states.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::world::open;
use quorumscope_export::report::without_outcome;
use quorumscope_systems::ALL;
use quorumscope_systems::presets;
use quorumscope_tests::{read, run};
use serde_json::{Value, json};

fn report_of(document: &Value) -> Value {
    without_outcome(run(&read(document)).as_ref())
}

fn property<'a>(report: &'a Value, name: &str) -> &'a Value {
    let mut all = report["properties"].as_array().into_iter().flatten();
    all.find(|one| one["name"] == name).expect(name)
}

fn crashes(nodes: &[u16]) -> Vec<Value> {
    let crash = |node| json!({ "at_ms": 700, "do": "crash", "node": node });
    nodes.iter().map(crash).collect()
}

#[test]
fn a_property_holds_is_violated_or_says_why_it_was_not_checked() {
    let calm = report_of(&json!({}));
    let agreement = property(&calm, "agreement");
    assert_eq!(agreement["status"], "holds");
    assert_eq!(agreement["guaranteed"], true);
    assert_eq!(agreement["reason"], Value::Null);

    let lying = report_of(&presets::find("two-of-four").unwrap().scenario().to_value());
    let agreement = property(&lying, "agreement");
    assert_eq!(agreement["status"], "violated");
    assert_eq!(agreement["guaranteed"], false);
    let why = agreement["why_not_guaranteed"].as_str().unwrap();
    assert!(why.contains("2 Byzantine nodes among 4"), "{why}");

    let stalled = report_of(&json!({ "script": crashes(&[0, 1]) }));
    let progress = property(&stalled, "progress");
    assert_eq!(progress["status"], "not-checked");
    assert_eq!(progress["holds"], true, "as existing readers expect");
    let why = progress["reason"].as_str().unwrap();
    assert!(why.contains("quorum"), "{why}");
}

#[test]
fn a_run_that_stalls_for_good_says_so() {
    let stalled = &report_of(&json!({ "script": crashes(&[0, 1]) }))["stalled"];
    assert_eq!(stalled["waiting"], 1);
    assert!(stalled["reason"].as_str().unwrap().contains("Only 2 of 4"));
    let hadoop = report_of(&json!({ "protocol": "hadoop", "script": crashes(&[0]) }));
    let why = hadoop["stalled"]["reason"].as_str().unwrap();
    assert!(why.contains("NameNode"), "{why}");
}

#[test]
fn a_run_that_recovers_or_is_cut_short_has_not_stalled() {
    let cut_short = [json!({ "until_ms": 100 }), json!({ "until_ms": 700 })];
    for document in cut_short
        .iter()
        .chain([&json!({ "script": crashes(&[0]) })])
    {
        assert_eq!(report_of(document)["stalled"], Value::Null, "{document}");
    }
}

#[test]
fn every_system_reports_states_and_consistent_verdicts() {
    for system in ALL {
        let scenario = read(&json!({ "protocol": system.spec.name }));
        for until in [Time::ZERO, Time::NEVER] {
            let mut world = open(&scenario);
            world.run_until(until, u64::MAX);
            let report = without_outcome(world.as_ref());
            let name = system.spec.name;
            assert_eq!(report["stalled"], Value::Null, "{name}");
            for role in scenario.membership.roles() {
                for node in report[role.plural].as_array().into_iter().flatten() {
                    let state = node["state"].as_object();
                    assert!(
                        state.is_some_and(|fields| !fields.is_empty()),
                        "{name}: {node}"
                    );
                }
            }
            for one in report["properties"].as_array().unwrap() {
                let unchecked = one["status"] == "not-checked";
                assert_eq!(one["reason"].is_string(), unchecked, "{name}: {one}");
                assert_eq!(one["holds"], one["status"] != "violated", "{name}: {one}");
            }
        }
    }
}

#[test]
fn a_node_whose_messages_are_corrupted_counts_towards_f() {
    let corrupted =
        |node: u16| json!({ "do": "omit", "node": node, "cause": "corruption", "checksum": false });
    let answer = |nodes: u16, script: Value| {
        let report = report_of(&json!({ "nodes": nodes, "script": script }));
        let answer = property(&report, "answer");
        (answer["guaranteed"] == true, answer["holds"] == true)
    };
    assert_eq!(answer(4, json!([corrupted(0), corrupted(0)])), (true, true));
    let mut replies = corrupted(0);
    replies["kinds"] = json!(["reply"]);
    assert_eq!(answer(2, json!([replies])), (false, false));
    let traitor = json!({ "do": "corrupt", "node": 1, "behaviour": "corrupt-reply" });
    assert!(!answer(4, json!([corrupted(0), traitor])).0);
}
