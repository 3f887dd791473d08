//! The causes of outcomes, in runs whose obvious explanation is wrong.

use quorumscope_explain::outcome;
use quorumscope_systems::presets;
use quorumscope_testkit::{read, report_on, run};
use serde_json::{Value, json};

#[track_caller]
fn assert_outcome(document: &Value, kind: &str, causes: &Value, part: &str) {
    let outcome = &report_on(document)["outcome"];
    let listed = outcome["causes"].as_array().expect("a list").iter();
    let listed = Value::from_iter(
        listed.map(|cause| cause.get("action").unwrap_or(&cause["setting"]).clone()),
    );
    assert_eq!(
        (&outcome["kind"], &listed),
        (&json!(kind), causes),
        "{outcome}"
    );
    assert!(
        outcome["confirmed"] == true && outcome["says"].as_str().expect("a text").contains(part),
        "{outcome}"
    );
}

fn preset(name: &str) -> Value {
    presets::find(name).expect(name).scenario().to_value()
}

fn crash(node: u16, at_ms: u64) -> Value {
    json!({ "do": "crash", "node": node, "at_ms": at_ms })
}

fn traitor(node: u16, behaviour: &str) -> Value {
    json!({ "do": "corrupt", "node": node, "behaviour": behaviour })
}

#[test]
fn a_crash_can_cost_the_quorum_and_an_omission_is_an_effect() {
    let document = json!({ "script": [traitor(3, "two-faced"), crash(1, 0)] });
    assert_outcome(
        &document,
        "stuck",
        &json!([0, 1]),
        "Replica 1 crashed at the start.",
    );
    assert_eq!(report_on(&document)["no_effect"], json!([]));
    let holds = |value: &Value| outcome::bound(&*run(&read(value))).unwrap().holds;
    assert!(!holds(&document));
    assert!(holds(
        &json!({ "script": [traitor(3, "silent"), crash(3, 0)] })
    ));
}

#[test]
fn no_cure_is_claimed_that_another_fault_would_spoil() {
    let script = json!([{ "do": "partition", "groups": [[0, 1], [2, 3]] }, { "do": "duplicate" },
        { "do": "isolate", "node": 4 }]);
    assert_outcome(
        &json!({ "script": script }),
        "no-quorum",
        &json!([2]),
        "If there had been no faults",
    );
    let three = json!({ "script": [crash(0, 0), crash(1, 0), crash(2, 0)] });
    assert_outcome(
        &three,
        "no-quorum",
        &json!([0, 1, 2]),
        "Replicas 0, 1 and 2 crashed at the start.",
    );
}

#[test]
fn a_setting_and_a_fault_combine() {
    let document =
        json!({ "protocol": "store", "settings": { "w": 3 }, "script": [crash(0, 200)] });
    assert_outcome(
        &document,
        "requests-failed",
        &json!([0, "settings.w"]),
        "4 of 10 requests failed",
    );
}

#[test]
fn an_assumption_that_played_no_part_is_not_blamed() {
    let cut = json!({ "at_ms": 170, "do": "cut", "from": 3, "to": 2 });
    let generals = json!({ "protocol": "generals", "script": [traitor(0, "split"), traitor(3, "split"), cut] });
    assert_outcome(
        &generals,
        "violated",
        &json!([0, 1]),
        "7 generals and 3 rounds",
    );
    let election = json!({ "protocol": "election", "settings": { "timeout_ms": 600 },
        "script": [{ "do": "isolate", "node": 7, "at_ms": 2000 }] });
    assert_outcome(&election, "violated", &json!([0]), "never partitioned");
}

#[test]
fn an_outage_has_its_interval_in_every_system_with_quorums() {
    for base in super::explained()
        .iter()
        .filter(|scenario| scenario.quorums().is_some())
    {
        let isolate =
            |node| json!({ "do": "isolate", "node": node, "at_ms": 10, "until_ms": 3000 });
        let lost = base.votes().n - base.votes().quorum + 1;
        let document = json!({ "protocol": base.spec.name, "script": Value::from_iter((0..lost).map(isolate)) });
        assert_outcome(
            &document,
            "recovered",
            &(0..lost).collect(),
            "from 10 ms to 3 s",
        );
    }
}

#[test]
fn nothing_is_tolerated_if_work_is_undone_or_was_done_before() {
    let paxos = json!({ "protocol": "paxos", "script": [crash(3, 50)] });
    assert_outcome(&paxos, "stuck", &json!([0]), "No value was chosen");
    assert_outcome(
        &json!({ "until_ms": 1600 }),
        "out-of-time",
        &json!(["until_ms"]),
        "3 of 5 requests",
    );
    assert_outcome(
        &json!({ "script": [crash(0, 5000)] }),
        "not-attacked",
        &json!([]),
        "before any fault",
    );
}

#[test]
fn a_silent_traitor_does_not_take_over() {
    for (protocol, part) in [
        ("pbft", "eplica 2"),
        ("tendermint", "last to take over was validator 2"),
        ("hotstuff", "replica 2 took over"),
    ] {
        assert_outcome(
            &json!({ "protocol": protocol, "nodes": 7, "script": [traitor(0, "silent"), traitor(1, "silent")] }),
            "tolerated",
            &json!([]),
            part,
        );
    }
}

#[test]
fn beyond_the_budget_no_cause_is_named() {
    let document = json!({ "nodes": 100, "workload": { "requests": 40, "gap_ms": 0 },
        "script": [{ "do": "isolate", "node": 100, "at_ms": 6000 }] });
    let outcome = outcome::explain_blocking(run(&read(&document)).as_ref()).unwrap();
    assert!(
        !outcome.is_confirmed() && outcome.causes().is_empty(),
        "{outcome:?}"
    );
    assert!(!outcome.text().contains("not have finished"), "{outcome:?}");
}

#[test]
fn a_link_failure_that_met_no_message_voids_no_guarantee() {
    let document = json!({ "protocol": "generals", "nodes": 4, "script": [
        { "do": "corrupt", "node": 0, "behaviour": "split" },
        { "do": "cut", "from": 3, "to": 0, "at_ms": 70 }] });
    assert_outcome(
        &document,
        "tolerated",
        &json!([]),
        "they count the same votes",
    );
}

#[test]
fn a_tolerated_fault_states_its_cost_and_a_plain_run_only_its_result() {
    let script = json!([crash(0, 741), { "do": "restart", "node": 0, "at_ms": 2166 }]);
    let cost = "took 1.2 s, compared with 191 ms without this fault.";
    assert_outcome(&json!({ "script": script }), "tolerated", &json!([]), cost);
    assert_eq!(
        report_on(&json!({}))["outcome"]["says"],
        "Each of the 5 requests was answered within 191 ms."
    );
}

#[test]
fn a_fault_that_only_hastens_a_violation_is_not_blamed() {
    let document = json!({ "protocol": "detector", "nodes": 4, "script": [
        { "at_ms": 750, "do": "slow", "extra_ms": 500, "from": 1, "to": 0, "until_ms": 1250 },
        { "at_ms": 987, "do": "partition", "groups": [[1], [0, 2, 3]] }] });
    assert_outcome(
        &document,
        "violated",
        &json!([0]),
        "If there had been no faults",
    );
}

#[test]
fn a_setting_that_helps_by_luck_is_no_cause() {
    let partition = json!({ "at_ms": 311, "do": "partition", "groups": [[3, 4], [0, 1, 2]] });
    let election = json!({ "protocol": "election", "nodes": 5, "script": [partition] });
    assert_outcome(
        &election,
        "violated",
        &json!([0]),
        "separated nodes 3 and 4",
    );
    let mut service = preset("one-slow-server");
    service["workload"]["rate_per_s"] = 250.into();
    assert_outcome(
        &service,
        "requests-failed",
        &json!([]),
        "of 300 requests failed",
    );
}

#[test]
fn nothing_is_tolerated_without_evidence() {
    let mut clocks = preset("drift-and-resync");
    clocks["settings"]["mode"] = "none".into();
    assert_outcome(
        &clocks,
        "unguaranteed",
        &json!([]),
        "No property could be checked",
    );
    for (at, kind) in [(5_000, "recovered"), (600_000, "unguaranteed")] {
        let long = json!({ "nodes": 7, "until_ms": 4_800_000, "workload": { "requests": 4000, "gap_ms": 0 },
            "script": [{ "do": "partition", "groups": [[0, 1, 2], [3, 4, 5, 6]], "at_ms": at, "until_ms": at + 4000 }] });
        assert_eq!(outcome::kind_of(&*run(&read(&long))).name(), kind);
    }
}
