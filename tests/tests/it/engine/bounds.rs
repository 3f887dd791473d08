//! Tests the fault bounds: safety depends on the number of lying servers, and progress on the
//! number of all servers that do not answer.

use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome;
use quorumscope_systems::bound_map::traitor_bound;
use quorumscope_tests::{read, report_on, run, systems};
use serde_json::{Value, json};

/// Returns a scenario in which the last servers have these faults or behaviours, one each.
fn document(system: &str, n: u16, faults: &[&str]) -> Value {
    let action = |(node, name): (u16, &&str)| match *name {
        "crash" | "silence" | "isolate" => json!({ "do": name, "node": node }),
        _ => json!({ "do": "corrupt", "node": node, "behaviour": name }),
    };
    let script = Vec::from_iter((0..n).rev().zip(faults).map(action));
    json!({ "protocol": system, "nodes": n, "script": script })
}

fn bound(document: &Value) -> Bound {
    outcome::bound(&*run(&read(document))).expect("a bound")
}

#[test]
fn the_bound_holds_exactly_where_safety_and_progress_are_guaranteed() {
    let all = systems().into_iter().map(Scenario::of);
    for scenario in
        all.filter(|scenario| scenario.quorums().is_some() && traitor_bound(scenario).is_some())
    {
        for absence in ["crash", "silence", "isolate", "silent"] {
            for n in 3..=10 {
                for (liars, absent) in (0..16).map(|case| (case / 4, case % 4)) {
                    let faults = [vec!["double-vote"; liars], vec![absence; absent]].concat();
                    let mut document = document(scenario.spec.name, n, &faults);
                    document["until_ms"] = json!(1);
                    let assumed = FaultAssumptions::of(&*run(&read(&document)));
                    let is_guaranteed = assumed.liveness_guarantee().is_guaranteed();
                    assert_eq!(bound(&document).holds, is_guaranteed, "{document}");
                }
            }
        }
    }
}

#[test]
fn each_system_tolerates_the_absences_that_its_quorum_allows() {
    for (system, n, faults, kind) in [
        ("pbft", 6, &["crash", "crash"][..], "tolerated"),
        ("pbft", 6, &["corrupt-reply", "crash"], "tolerated"),
        ("pbft", 6, &["silent", "silent"], "tolerated"),
        ("pbft", 6, &["replay", "replay"], "unguaranteed"),
        ("pbft", 9, &["crash"; 3], "tolerated"),
        ("tendermint", 9, &["crash"; 3], "no-quorum"),
    ] {
        let document = document(system, n, faults);
        assert_eq!(report_on(&document)["outcome"]["kind"], kind, "{document}");
        assert_eq!(bound(&document).holds, kind == "tolerated", "{document}");
    }
}

#[test]
fn the_line_names_what_decides() {
    let line = |system, n, faults: &[&str]| bound(&document(system, n, faults)).description;
    assert_eq!(
        line("pbft", 6, &["two-faced", "crash"]),
        "4 correct nodes suffice for a quorum of 4."
    );
    assert_eq!(
        line("pbft", 4, &["two-faced", "crash"]),
        "2 correct nodes, but a quorum is 3."
    );
    assert_eq!(
        line("generals", 6, &["flip", "crash"]),
        "2 faulty nodes are too many."
    );
    assert_eq!(
        bound(&json!({ "quorum": 2 })).description,
        "Two quorums of 2 out of 4 need not share a correct node."
    );
}

#[test]
fn an_absence_that_ends_does_not_count() {
    let mut ended = document("pbft", 4, &["isolate", "crash", "crash"]);
    let mut healed = ended.clone();
    healed["script"][2] = json!({ "do": "heal", "at_ms": 500 });
    ended["script"][2] = json!({ "do": "silence", "node": 1, "until_ms": 500 });
    assert!(bound(&healed).holds && !bound(&ended).holds);
    ended["script"][0]["until_ms"] = json!(500);
    assert!(bound(&ended).holds);
}
