//! The causes of outcomes, in runs whose obvious explanation is wrong.

use quorumscope_core::analysis::outcome;
use quorumscope_core::systems::overview;
use quorumscope_testkit::{read, report_on, run};
use serde_json::{Value, json};

#[track_caller]
fn assert_outcome(document: &Value, kind: &str, causes: &Value, part: &str) {
    let outcome = &report_on(document)["outcome"];
    let listed = outcome["causes"].as_array().expect("a list").iter();
    let listed =
        Value::from_iter(listed.map(|it| it.get("action").unwrap_or(&it["setting"]).clone()));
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

fn crash(node: u16, at_ms: u64) -> Value {
    json!({ "do": "crash", "node": node, "at_ms": at_ms })
}

fn traitor(node: u16, behaviour: &str) -> Value {
    json!({ "do": "corrupt", "node": node, "behaviour": behaviour })
}

#[test]
fn a_crash_counts_towards_f_and_an_omission_is_an_effect() {
    let document = json!({ "script": [traitor(3, "two-faced"), crash(1, 0)] });
    assert_outcome(
        &document,
        "no-quorum",
        &json!([0, 1]),
        "A replay of 21 min did not finish",
    );
    assert_eq!(report_on(&document)["no_effect"], json!([]));
    let holds = |it: &Value| (overview("pbft").bound)(&read(it)).unwrap().holds;
    assert!(!holds(&document));
    assert!(holds(
        &json!({ "script": [traitor(3, "silent"), crash(3, 0)] })
    ));
}

#[test]
fn both_of_two_sufficient_causes_are_named_and_no_bystander() {
    let script = json!([{ "do": "partition", "groups": [[0, 1], [2, 3]] }, { "do": "duplicate" },
        { "do": "isolate", "node": 4 }]);
    assert_outcome(
        &json!({ "script": script }),
        "no-quorum",
        &json!([0, 2]),
        "the isolation of client 4. Otherwise, the partition",
    );
    let three = json!({ "script": [crash(0, 0), crash(1, 0), crash(2, 0)] });
    assert_outcome(
        &three,
        "no-quorum",
        &json!([0, 1, 2]),
        "the crash of replicas 0, 1 and 2",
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
        .filter(|it| it.quorums().is_some())
    {
        let isolate =
            |node| json!({ "do": "isolate", "node": node, "at_ms": 10, "until_ms": 3000 });
        let lost = base.votes().n - base.votes().quorum + 1;
        let document = json!({ "protocol": base.spec.name, "script": Value::from_iter((0..lost).map(isolate)) });
        assert_outcome(
            &document,
            "recovered",
            &(0..lost).collect(),
            "From 10 ms to 3 s",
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
        ("pbft", "replica 2 took"),
        ("tendermint", "validator 2 took"),
        ("hotstuff", "view 9"),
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
    let outcome = outcome::of(run(&read(&document)).as_ref()).unwrap();
    assert!(
        !outcome.is_confirmed() && outcome.causes().is_empty(),
        "{outcome:?}"
    );
    assert!(!outcome.says().contains("did not finish"), "{outcome:?}");
}

#[test]
fn a_link_failure_that_met_no_message_voids_no_guarantee() {
    let document = json!({ "protocol": "generals", "nodes": 4, "script": [
        { "do": "corrupt", "node": 0, "behaviour": "split" },
        { "do": "cut", "from": 3, "to": 0, "at_ms": 70 }] });
    assert_outcome(&document, "tolerated", &json!([]), "general 0 as a traitor");
}
