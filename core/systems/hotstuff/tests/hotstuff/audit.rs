//! Tests which offences the audit finds in runs of HotStuff.

use crate::{document, preset};
use quorumscope_testkit::report_on;
use serde_json::{Value, json};

fn findings(mut document: Value) -> Value {
    document["settings"]["audit"] = true.into();
    report_on(&document)["accountability"].take()
}

/// The culprit and the offence of each proof.
fn proofs(findings: &Value) -> Vec<String> {
    let all = findings["proofs"].as_array().expect("a list").iter();
    all.map(|proof| {
        format!(
            "{} {}",
            proof["culprit"],
            proof["offence"].as_str().unwrap_or_default()
        )
    })
    .collect()
}

#[test]
fn broken_locks_expose_1_and_2() {
    let found = findings(preset("broken-locks", &json!({})));
    assert_eq!(proofs(&found), ["1 broken-lock", "2 broken-lock"]);
    let [locking, later] = [0, 1].map(|index| &found["proofs"][0]["statements"][index]);
    assert_eq!(
        (&locking["kind"], &locking["view"]),
        (&json!("commit-vote"), &json!(1))
    );
    assert_eq!(
        (&later["kind"], &later["parent_view"]),
        (&json!("prepare-vote"), &json!(0))
    );
}

#[test]
fn a_chained_vote_implies_a_lock_on_the_grandparent_or_with_two_phases_the_parent() {
    for (phases, depth, expected) in [(3, 2, 0), (3, 3, 1), (2, 1, 0), (2, 2, 1)] {
        let script = json!([{ "do": "corrupt", "node": 3, "behaviour": "fork", "depth": depth }]);
        let settings = json!({ "views_per_leader": 1, "phases": phases });
        let found = findings(document(
            &json!({ "workload": { "requests": 4 }, "clients": 2,
            "settings": settings, "script": script }),
        ));
        assert_eq!(
            proofs(&found),
            vec!["3 broken-lock"; expected],
            "{phases} {depth}"
        );
    }
}

#[test]
fn equivocation_is_proved_in_both_variants() {
    for variant in ["chained", "basic"] {
        let settings = json!({ "variant": variant });
        let fork = findings(preset("fork", &json!({ "settings": settings })));
        assert_eq!(fork["culprits"], json!([0, 1]));
        for (node, behaviour, proof) in [
            (0, "equivocate", "0 double-proposal"),
            (2, "double-vote", "2 double-vote"),
        ] {
            let script = json!([{ "do": "corrupt", "node": node, "behaviour": behaviour }]);
            let found = findings(document(&json!({ "settings": settings, "script": script })));
            assert_eq!(proofs(&found), [proof]);
        }
    }
}

#[test]
fn a_dead_leader_is_only_suspected_and_the_forking_attack_leaves_no_proof() {
    let dead = findings(preset("dead-leader", &json!({})));
    assert_eq!(
        (&dead["nodes"][1]["suspects"], &dead["culprits"]),
        (&json!([0]), &json!([]))
    );
    assert_eq!(
        findings(preset("forking", &json!({})))["culprits"],
        json!([])
    );
}
