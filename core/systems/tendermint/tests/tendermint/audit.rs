//! Tests the audit of Tendermint: double votes, amnesia, and the polka that clears a correct
//! validator.

use super::{A, B, document, preset, recorded};
use quorumscope_engine::audit::{self, Servers};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_testkit::report_on;
use quorumscope_testkit::short_runs::{verdict, with};
use serde_json::{Value, json};

fn audited(document: Value) -> Value {
    with(document, "settings.audit", true)
}

fn findings(document: Value) -> Value {
    report_on(&audited(document))["accountability"].take()
}

/// Returns the given field of each entry of a list.
fn each(list: &Value, field: &str) -> Value {
    list.as_array()
        .expect("a list")
        .iter()
        .map(|entry| entry[field].clone())
        .collect()
}

fn pool(nodes: &[u16]) -> Servers {
    nodes.iter().copied().map(NodeId).collect()
}

#[test]
fn amnesia_is_found_only_by_the_auditor_and_without_a_double_vote() {
    let report = report_on(&audited(preset("amnesia")));
    assert_eq!(verdict(&report, "accountable-safety"), ("holds", true));
    let found = &report["accountability"];
    assert_eq!(found["culprits"], json!([2, 3]));
    assert_eq!(
        each(&found["proofs"], "offence"),
        json!(["amnesia", "amnesia"])
    );
    for (list, field) in [
        ("proofs", "witnesses"),
        ("nodes", "knows"),
        ("nodes", "proves"),
    ] {
        assert_eq!(each(&found[list], field), json!([[], []]));
    }
    let proof = &found["proofs"][0];
    let statements = &found["proofs"][0]["statements"];
    assert_eq!(each(statements, "kind"), json!(["precommit", "prevote"]));
    assert_eq!(each(statements, "view"), json!([0, 1]));
    assert_eq!(each(statements, "value"), json!([A, B]));
    assert!(
        proof["says"]
            .as_str()
            .expect("a sentence")
            .contains("could not show a polka")
    );
}

#[test]
fn a_validator_that_unlocks_is_cleared_and_no_smaller_pool_convicts_it() {
    assert_eq!(findings(preset("unlock"))["culprits"], json!([]));
    // Validator 3 has seen the lock of validator 0 and its later prevote, but not the polka in
    // between.
    let mut document = audited(preset("unlock"));
    let script = document["script"].as_array_mut().expect("a script");
    script.retain(|action| action["do"] != "crash");
    script.push(json!({ "at_ms": 1100, "do": "silence", "node": 3 }));
    script.push(
        json!({ "at_ms": 1100, "do": "cut", "to": 3, "kinds": ["proposal", "gossip", "decision"] }),
    );
    let world = recorded(&document);
    let audit = audit::run_audit(&*world).expect("an audit");
    let seen = audit.transcript(NodeId(3));
    let seen = Vec::from_iter(
        seen.iter()
            .map(|entry| (entry.statement.signer.0, audit.describe(&entry.statement))),
    );
    let has = |signer, text: &str| seen.contains(&(signer, text.into()));
    assert!(has(0, "PRECOMMIT for c4#1 at height 1 in round 0"));
    assert!(has(0, "PREVOTE for c5#1 at height 1 in round 5"));
    assert!(!has(1, "PREVOTE for c5#1 at height 1 in round 1"));
    for nodes in [&[3][..], &[2, 3], &[0, 1, 2, 3]] {
        assert_eq!(audit.culprits(pool(nodes)), Servers::NONE);
        assert_eq!(audit.proofs(pool(nodes)), []);
    }
}

#[test]
fn a_vote_that_a_silenced_validator_has_counted_is_in_its_transcript() {
    let document = audited(document(json!({}), json!([{ "do": "silence", "node": 3 }])));
    let world = recorded(&document);
    let audit = audit::run_audit(&*world).expect("an audit");
    let own = |node| {
        audit
            .transcript(NodeId(node))
            .iter()
            .filter(|entry| entry.statement.signer.0 == 3)
            .count()
    };
    assert_eq!([own(3), own(0)], [2, 0]);
}

#[test]
fn equivocation_is_proved_and_a_crash_only_suspected() {
    for (node, behaviour, offence) in [
        (0, "equivocate", "double-proposal"),
        (2, "double-vote", "double-vote"),
    ] {
        let script = json!([{ "do": "corrupt", "node": node, "behaviour": behaviour }]);
        let found = findings(document(json!({}), script));
        assert_eq!(each(&found["proofs"], "offence"), json!([offence]));
        assert_eq!(
            each(&found["nodes"], "proves"),
            json!([[node], [node], [node]])
        );
    }
    assert_eq!(findings(preset("fork"))["culprits"], json!([0, 1]));
    let found = findings(preset("dead-proposer"));
    assert_eq!(
        each(&found["nodes"], "suspects"),
        json!([[], [0], [0], [0]])
    );
    assert_eq!(found["culprits"], json!([]));
}
