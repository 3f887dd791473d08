//! Tests what the audit finds in pBFT's presets, and in runs that isolate one of the audit's rules.

use quorumscope_engine::registry::presets::find;
use quorumscope_testkit::channels::with;
use quorumscope_testkit::report_on;
use serde_json::{Value, json};

fn audited(document: Value, macs: bool) -> Value {
    let settings = json!({ "settings": { "audit": true, "macs": macs } });
    report_on(&with(document, &settings))
}

fn preset(name: &str, macs: bool) -> Value {
    audited(find(name).expect("a preset").scenario().to_value(), macs)
}

/// Returns the number and the named list of each correct replica whose list is not empty.
fn opinions(report: &Value, list: &str) -> Value {
    let nodes = report["accountability"]["nodes"]
        .as_array()
        .expect("part of a report")
        .iter();
    let nodes = nodes.filter(|node| node[list] != json!([]));
    nodes.map(|node| json!([node["id"], node[list]])).collect()
}

fn culprits(report: &Value) -> &Value {
    &report["accountability"]["culprits"]
}

fn verdict(report: &Value, name: &str) -> Value {
    let mut all = report["properties"]
        .as_array()
        .expect("part of a report")
        .iter();
    let property = all
        .find(|property| property["name"] == name)
        .expect("part of a report");
    json!([property["status"], property["guaranteed"]])
}

#[test]
fn a_silent_primary_and_a_slow_one_are_both_only_suspected() {
    for name in ["silent-primary", "suspected-alive"] {
        let report = preset(name, false);
        assert_eq!(opinions(&report, "suspects")[0][1], json!([0]), "{name}");
        assert_eq!(opinions(&report, "knows"), json!([]), "{name}");
        assert_eq!(culprits(&report), &json!([]), "{name}");
        assert_eq!(verdict(&report, "accountable-safety")[0], "not-checked");
    }
}

#[test]
fn a_double_vote_is_proved_with_signatures_and_only_known_with_macs() {
    let all = json!([[0, [2]], [1, [2]], [3, [2]]]);
    let signed = preset("double-vote", false);
    assert_eq!(opinions(&signed, "proves"), all);
    assert_eq!(signed["metrics"]["culprits"], 1);
    let unsigned = preset("double-vote", true);
    assert_eq!(opinions(&unsigned, "knows"), all);
    assert_eq!(opinions(&unsigned, "proves"), json!([]));
    assert_eq!(unsigned["accountability"]["proofs"], json!([]));
    assert_eq!(unsigned["trace_hash"], signed["trace_hash"]);
}

#[test]
fn a_two_faced_primary_is_proved_only_by_pooled_transcripts() {
    let report = preset("two-faced-held", false);
    assert_eq!(culprits(&report), &json!([0]));
    let proof = &report["accountability"]["proofs"][0];
    assert_eq!(proof["offence"], "double-proposal");
    assert_eq!(proof["witnesses"], json!([]));
    assert_eq!(opinions(&report, "knows"), json!([]));
}

#[test]
fn a_fork_exposes_the_overlap_of_two_quorums_if_messages_are_signed() {
    let signed = preset("two-of-four", false);
    assert_eq!(culprits(&signed), &json!([0, 1]));
    assert_eq!(
        verdict(&signed, "accountable-safety"),
        json!(["holds", true])
    );
    let unsigned = preset("two-of-four", true);
    assert_eq!(culprits(&unsigned), &json!([]));
    let expected = json!(["violated", false]);
    assert_eq!(verdict(&unsigned, "accountable-safety"), expected);
}

#[test]
fn a_hidden_certificate_is_proved_by_those_who_got_the_commit() {
    let report = preset("hidden-certificate", false);
    assert_eq!(opinions(&report, "proves"), json!([[1, [3]], [2, [3]]]));
    let proof = &report["accountability"]["proofs"][0];
    assert_eq!(proof["offence"], "hidden-certificate");
}

#[test]
fn quorums_that_do_not_overlap_fork_without_a_culprit() {
    let report = preset("six-wrong", false);
    assert_eq!(verdict(&report, "agreement")[0], "violated");
    assert_eq!(culprits(&report), &json!([]));
    let expected = json!(["violated", false]);
    assert_eq!(verdict(&report, "accountable-safety"), expected);
}

#[test]
fn a_lost_disk_looks_like_a_lie() {
    let report = preset("all-forget", false);
    assert_eq!(culprits(&report), &json!([0, 1, 2, 3]));
    let expected = json!(["violated", false]);
    assert_eq!(verdict(&report, "no-false-accusation"), expected);
}

#[test]
fn a_garbled_message_is_nobodys_statement() {
    let script = [
        json!({ "do": "omit", "node": 1, "cause": "corruption", "checksum": false,
        "per_mille": 500 }),
    ];
    let report = audited(json!({ "script": script }), false);
    assert_eq!(culprits(&report), &json!([]));
    assert_eq!(verdict(&report, "no-false-accusation")[0], "holds");
}

#[test]
fn a_transcript_outlives_checkpoints_and_a_restart_without_a_disk() {
    let mut script = vec![
        json!({ "do": "corrupt", "node": 2, "behaviour": "double-vote" }),
        json!({ "at_ms": 300, "do": "crash", "node": 2 }),
        json!({ "at_ms": 9000, "do": "restart", "node": 3, "keeps": "nothing" }),
    ];
    let document = |script: &[Value]| {
        json!({ "script": script, "workload": { "requests": 6 },
            "settings": { "checkpoint_interval": 2 } })
    };
    let report = audited(document(&script), false);
    assert_eq!(opinions(&report, "proves")[2], json!([3, [2]]));
    // A replica that is Byzantine by the end of the run gives the auditor no evidence.
    script.push(json!({ "at_ms": 9500, "do": "corrupt", "node": 3, "behaviour": "silent" }));
    let report = audited(document(&script), false);
    assert_eq!(
        report["accountability"]["proofs"][0]["witnesses"],
        json!([0, 1])
    );
}

#[test]
fn a_fork_voids_the_guarantee_of_at_most_once_execution() {
    let liar = |node| json!({ "do": "corrupt", "node": node, "behaviour": "two-faced", "camps": [[1], [4, 5, 8]] });
    let split =
        json!({ "at_ms": 57, "until_ms": 4132, "do": "partition", "groups": [[1], [4, 5, 8]] });
    let report = report_on(
        &json!({ "nodes": 9, "clients": 3, "seed": 2, "until_ms": 8000,
        "latency": { "model": "normal", "mean_ms": 4, "sd_ms": 31 }, "workload": { "requests": 2 },
        "settings": { "batch": 2, "checkpoint_interval": 4, "client_timeout_ms": 1198,
            "read_only": true, "view_timeout_ms": 93 },
        "script": [liar(2), liar(0), liar(3), split] }),
    );
    assert_eq!(verdict(&report, "exactly-once"), json!(["violated", false]));
}

#[test]
fn traitors_who_are_a_quorum_void_the_guarantee_of_correct_replies() {
    let script = [json!({ "do": "corrupt", "node": 0, "behaviour": "corrupt-reply" })];
    let report = report_on(&json!({ "quorum": 1, "script": script }));
    assert_eq!(verdict(&report, "answer"), json!(["violated", false]));
}
