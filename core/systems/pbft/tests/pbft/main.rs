//! Integration tests of pBFT. This file tests the view-change timer, the state in reports, and the
//! properties in random scenarios.

mod actions;
mod audit;
mod cases;
mod counts;
mod flaws;
mod puppets;
mod repair;
mod stage;
mod store;

use proptest::strategy::Strategy;
use quorumscope_pbft as pbft;
use quorumscope_testkit::arbitrary::scenarios_of;
use quorumscope_testkit::assertions::assert_guarantees_in;
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{read, report_on};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_pbft);

#[test]
fn a_quorum_of_one_promises_no_correct_reply_over_a_corrupting_link() {
    for (quorum, expected) in [(1, ("violated", false)), (3, ("holds", true))] {
        let script = [json!({ "do": "omit", "node": 4, "direction": "receive",
            "cause": "corruption", "checksum": false, "per_mille": 500, "until_ms": 2000 })];
        let report = report_on(&json!({ "quorum": quorum, "script": script }));
        let mut properties = report["properties"].as_array().unwrap().iter();
        let answer = properties
            .find(|property| property["name"] == "answer")
            .unwrap();
        let found = json!([answer["status"], answer["guaranteed"]]);
        assert_eq!(found, json!(expected), "{quorum}");
    }
}

/// Returns the final view of replica 1 under a primary that delays each PRE-PREPARE.
fn view_after_delay(clients: u16, delay: u32) -> Value {
    let report = report_on(&json!({
        "nodes": 4, "clients": clients, "latency": { "model": "constant", "ms": 1 },
        "workload": { "requests": 1 },
        "settings": { "view_timeout_ms": 10, "client_timeout_ms": 20 },
        "script": [{ "do": "corrupt", "node": 0, "behaviour": "delay",
            "kinds": ["pre-prepare"], "delay_ms": delay }]
    }));
    report["replicas"][1]["state"]["view"].clone()
}

/// The view-change timers run from 21 to 31 ms, and the request would execute at `delay` + 4 ms
/// (section 4.4).
#[test]
fn a_proposal_that_is_not_executed_does_not_extend_the_view_timer() {
    for clients in [1, 2, 3] {
        assert_eq!(view_after_delay(clients, 26), 0, "{clients} clients");
        for delay in [27, 28, 29, 30] {
            assert_eq!(view_after_delay(clients, delay), 1, "{clients}, {delay} ms");
        }
    }
}

#[test]
fn a_request_at_time_zero_goes_to_the_primary_alone() {
    let sent = |at: u32| {
        let document =
            json!({ "workload": { "requests": 0 }, "script": [{ "at_ms": at, "do": "request" }] });
        report_on(&document)["messages"].clone()
    };
    assert_eq!(sent(0), sent(1));
}

#[test]
fn the_report_has_the_state_after_a_view_change() {
    let report = report_on(&json!({
        "workload": { "requests": 3 }, "script": [{ "do": "crash", "node": 0 }]
    }));
    let state = &report["replicas"][2]["state"];
    for (field, value) in [
        ("view", json!(1)),
        ("primary", json!(1)),
        ("changing_view", json!(false)),
        ("last_executed", json!(3)),
        ("low_watermark", json!(0)),
        ("pending_requests", json!(0)),
    ] {
        assert_eq!(state[field], value, "{field}");
    }
    let digest = |replica: usize| &report["replicas"][replica]["state"]["state_digest"];
    assert!(digest(1) == digest(2) && digest(0) != digest(2));
    assert_eq!(
        report["clients"][0]["state"],
        json!({ "view": 1, "answered": 3 })
    );
}

#[test]
#[ignore = "slow tier"]
fn no_property_is_violated_that_theory_guarantees() {
    // Latency is low, so that liveness has a time bound.
    let small = scenarios_of(pbft::SPEC).prop_filter("large", |drawn| drawn.servers() <= 5);
    let fast = small.prop_map(|drawn| {
        let mut document = drawn.to_value();
        document["latency"] = json!({ "model": "constant", "ms": 10 });
        read(&document)
    });
    assert_guarantees_in(pbft::SPEC, fast, 900, &[]);
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_pbft::Pbft>(
        r#"{ "clients": 3, "until_ms": 20000, "workload": { "requests": 40 } }"#,
    );
    assert_agree::<quorumscope_pbft::Pbft>(
        r#"{ "nodes": 19, "clients": 3, "until_ms": 20000, "workload": { "requests": 40 } }"#,
    );
}

#[test]
fn the_argument_about_replies_is_given_only_for_up_to_f_traitors() {
    let liar = json!({ "do": "corrupt", "node": 1, "behaviour": "corrupt-reply" });
    let second = json!({ "do": "corrupt", "node": 2, "behaviour": "replay" });
    for (script, is_sound) in [(json!([liar]), true), (json!([liar, second]), false)] {
        let says = report_on(&json!({ "script": script }))["outcome"]["says"].to_string();
        assert_eq!(says.contains("one of them is correct"), is_sound, "{says}");
    }
}
