//! A load spike changes the arrival rate from its start to its end, in every system with requests.

use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::{self, OutcomeKind};
use quorumscope_systems as systems;
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

/// Returns the times of a run's requests, in microseconds.
fn arrivals(document: &Value, script: Value) -> Vec<u64> {
    let mut document = document.clone();
    document["script"] = script;
    let world = run(&read(&document));
    let requests = world.event_log().requests.iter().flatten();
    requests.map(|request| request.at.0).collect()
}

fn surge(per_mille: u64) -> Value {
    json!({ "at_ms": 1000, "until_ms": 3000, "do": "surge", "per_mille": per_mille })
}

/// Returns a document for each system that accepts this workload.
fn documents(workload: &Value) -> Vec<Value> {
    let all = systems::ALL
        .iter()
        .filter(|system| !system.spec.is_programmable());
    let all = all.map(|system| {
        json!({ "protocol": system.spec.name, "workload": workload, "until_ms": 60_000, "script": [surge(0)] })
    });
    let valid = Vec::from_iter(all.filter(|document| Scenario::from_value(document).is_ok()));
    assert!(valid.len() >= 7, "{workload}");
    valid
}

#[test]
fn an_open_loop_has_its_usual_arrivals_on_a_faster_or_slower_clock() {
    for kind in ["even", "poisson"] {
        for document in documents(&json!({ "requests": 12, "arrivals": kind, "rate_per_s": 3 })) {
            let usual = arrivals(&document, json!([]));
            for per_mille in [0, 10, 1500, 50_000] {
                let actual = arrivals(&document, json!([surge(per_mille)]));
                assert_eq!(actual.len(), usual.len(), "{document}");
                for (at, usual) in actual.into_iter().zip(&usual) {
                    let within = at.clamp(1_000_000, 3_000_000) - 1_000_000;
                    let clock = at - within + within * per_mille / 1000;
                    assert!(
                        clock.abs_diff(*usual) < 1000,
                        "{document} {per_mille}: {at}"
                    );
                }
            }
        }
    }
}

#[test]
fn a_closed_loop_pauses_and_resumes() {
    for gap in [0, 400] {
        for document in documents(&json!({ "requests": 8, "gap_ms": gap })) {
            let count = arrivals(&document, json!([])).len();
            let pause = json!({ "at_ms": 1, "do": "surge", "per_mille": 0 });
            let heal = json!({ "at_ms": 8000, "do": "heal" });
            let actual = arrivals(&document, json!([pause, surge(5000), heal]));
            assert_eq!(actual.len(), count, "{document}");
            assert!(
                !actual.iter().any(|at| (1000..8_000_000).contains(at)),
                "{document}"
            );
            assert_eq!(
                arrivals(&document, json!([surge(1)])).len(),
                count,
                "{document}"
            );
        }
    }
}

#[test]
fn a_pause_without_an_end_leaves_no_work() {
    for mut document in documents(&json!({ "requests": 8 })) {
        document["script"] = json!([{ "at_ms": 1, "do": "surge", "per_mille": 0 }]);
        let kind = outcome::kind_of(&*run(&read(&document)));
        assert_eq!(kind, OutcomeKind::Normal, "{document}");
    }
}
