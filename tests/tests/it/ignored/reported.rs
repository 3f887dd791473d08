//! Tests that reports warn about inputs which would otherwise look as if they had been carried out.

use quorumscope_testkit::report_on;
use serde_json::{Value, json};

fn dictated(protocol: &str, kinds: &[&str], choice: &str) -> Value {
    report_on(
        &json!({ "protocol": protocol, "latency": { "model": "constant", "ms": 10 },
        "script": [
            { "do": "corrupt", "node": 0, "behaviour": "puppet", "kinds": kinds, "to": [3] },
            { "at_ms": 11, "do": "dictate", "message": 0, "kinds": kinds, "to": 3, "choice": choice }] }),
    )
}

#[test]
fn a_dictated_lie_that_the_node_cannot_tell_has_no_effect() {
    let idle = |report: Value| {
        let mut all = report["no_effect"].as_array().unwrap().iter();
        all.any(|entry| entry["action"] == 1)
    };
    assert!(idle(dictated("pbft", &["pre-prepare"], "other-request")));
    for choice in ["null-proposal", "genuine", "withhold"] {
        assert!(
            !idle(dictated("pbft", &["pre-prepare"], choice)),
            "{choice}"
        );
    }
    for choice in ["attack", "retreat"] {
        assert!(!idle(dictated("generals", &["attack"], choice)), "{choice}");
    }
}

#[test]
fn a_rule_of_another_algorithm_names_the_setting_that_it_needs() {
    let warnings = |settings| {
        report_on(&json!({ "protocol": "gossip", "settings": settings }))["warnings"].take()
    };
    assert_eq!(
        warnings(json!({ "broken": "no-tombstones" })),
        json!([{ "field": "settings.broken", "reason": "No effect: it needs data_type = or-set." }])
    );
    let fitting = json!({ "broken": "no-tombstones", "data_type": "or-set" });
    assert_eq!(warnings(fitting), json!([]));
}

#[test]
fn a_fault_that_misses_a_message_of_its_instant_says_where_to_list_it() {
    let acquire = json!({ "at_ms": 100, "do": "acquire", "node": 0 });
    let slow = |from| json!({ "at_ms": 100, "do": "slow", "from": from, "to": 1, "extra_ms": 200 });
    let warnings = |script| {
        report_on(&json!({ "protocol": "mutex", "nodes": 3, "settings": { "entries": 0 }, "script": script }))["warnings"].take()
    };
    let late = warnings(json!([acquire, slow(0)]));
    assert_eq!(late[0]["field"], "script[1]");
    assert!(
        late[0]["reason"]
            .as_str()
            .unwrap()
            .ends_with("list it before script[0].")
    );
    assert_eq!(warnings(json!([slow(0), acquire])), json!([]));
    assert_eq!(warnings(json!([acquire, slow(2)])), json!([]));
}

#[test]
fn an_action_that_its_node_ignores_has_no_effect() {
    let acquire = json!({ "at_ms": 100, "do": "acquire", "node": 0 });
    let report = report_on(
        &json!({ "protocol": "mutex", "settings": { "entries": 0 }, "script": [acquire, acquire] }),
    );
    assert_eq!(report["no_effect"].as_array().unwrap().len(), 1);
    assert_eq!(report["no_effect"][0]["action"], 1);
}

#[test]
fn a_disk_loses_as_many_writes_as_the_script_says_or_the_limit_is_named() {
    let report = |lost| {
        report_on(
            &json!({ "protocol": "store", "clients": 1, "until_ms": 60_000,
            "latency": { "model": "constant", "ms": 1 },
            "workload": { "requests": 1000, "gap_ms": 1, "reads_per_mille": 0 },
            "script": [{ "at_ms": 60_000, "do": "restart", "node": 0, "keeps": "stale", "lost_writes": lost }] }),
        )
    };
    let keys = |lost| report(lost)["replicas"][0]["state"]["keys"].take();
    assert_eq!(keys(999)[0]["versions"][0]["version"], 1);
    assert_eq!(keys(1000), json!([]));
    let restart = json!({ "do": "restart", "node": 1, "keeps": "stale", "lost_writes": 1000 });
    let service =
        json!({ "protocol": "service", "settings": { "procedure": "add" }, "script": [restart] });
    let warning = &report_on(&service)["warnings"][0];
    assert_eq!(
        warning["reason"],
        "It is cut to 256, the limit of this system."
    );
}
