//! Tests that default timeouts follow the latency, and that timeouts that are too short cause
//! needless aborts.

use super::{preset, report};
use quorumscope_engine::scenario::Scenario;
use quorumscope_testkit::short_runs::{act, verdict, with};
use quorumscope_testkit::{read, report_on};
use serde_json::{Value, json};

fn at_latency(ms: u64, settings: &Value) -> Scenario {
    let latency = json!({ "model": "constant", "ms": ms });
    read(&json!({ "protocol": "commit", "latency": latency, "settings": settings }))
}

#[test]
fn without_faults_all_commit_with_every_guarantee() {
    for (phases, n, max_ms) in [
        (2, 3, 60),
        (3, 3, 60),
        (2, 10, 60),
        (3, 10, 60),
        (2, 3, 900),
        (3, 3, 900),
    ] {
        for seed in 1..=60 {
            let document = json!({ "protocol": "commit", "seed": seed,
                "latency": { "model": "uniform", "min_ms": 20, "max_ms": max_ms },
                "cast": { "participants": n }, "settings": { "phases": phases } });
            let report = report_on(&document);
            assert_eq!(report["metrics"]["committed"], n, "{document}");
            for property in quorumscope_commit::SPEC.properties {
                assert_eq!(
                    verdict(&report, property.name),
                    ("holds", true),
                    "{document}"
                );
            }
        }
    }
}

#[test]
fn a_default_timeout_grows_only_if_it_must_and_stays_out_of_links() {
    for (ms, settings, timeout, doubt) in [
        (49, Value::Null, 100, 250),
        (50, Value::Null, 150, 250),
        (200, Value::Null, 600, 600),
        (24, json!({ "phases": 3 }), 100, 250),
        (60, json!({ "phases": 3 }), 180, 540),
        (60, json!({ "timeout_ms": 100 }), 100, 250),
        (10, json!({ "phases": 3, "timeout_ms": 180 }), 180, 390),
    ] {
        let given = Value::Object(settings.as_object().cloned().unwrap_or_default());
        let scenario = at_latency(ms, &given);
        let filled = &scenario.to_value()["settings"];
        assert_eq!(filled["timeout_ms"], timeout, "{ms} {settings}");
        assert_eq!(filled["doubt_ms"], doubt, "{ms} {settings}");
        assert_eq!(scenario.canonical()["settings"], settings);
        assert_eq!(read(&scenario.to_value()), scenario);
    }
}

#[test]
fn only_default_timeouts_follow_an_edit() {
    for settings in [json!({ "phases": 3 }), json!({ "timeout_ms": 70 })] {
        let before = at_latency(10, &settings);
        let after = at_latency(200, &settings);
        let mut edited = before.clone();
        edited.latency = after.latency.clone();
        assert_eq!(edited.with_timeouts_following(&before), after);
    }
    let chosen = at_latency(10, &json!({ "timeout_ms": 70 }));
    let before = at_latency(10, &json!({}));
    assert_eq!(chosen.clone().with_timeouts_following(&before), chosen);
}

#[test]
fn an_abort_is_needless_unless_a_fault_or_a_no_vote_precedes_it() {
    let short = json!({ "timeout_ms": 15 });
    for (settings, script, expected) in [
        (short.clone(), json!([]), ("violated", false)),
        (short, json!([act(500, "crash", 1)]), ("violated", false)),
        (json!({ "doubt_ms": 5 }), json!([]), ("violated", false)),
        (
            json!({ "timeout_ms": 21, "doubt_ms": 11 }),
            json!([]),
            ("holds", true),
        ),
        (
            json!({}),
            json!([act(5, "crash", 1)]),
            ("not-checked", true),
        ),
        (
            json!({}),
            json!([act(15, "time-out", 0)]),
            ("not-checked", true),
        ),
    ] {
        let report = report(settings.clone(), script.clone());
        assert_eq!(
            verdict(&report, "non-triviality"),
            expected,
            "{settings} {script}"
        );
    }
    for document in [preset("vote-no"), with(preset("normal"), "until_ms", 15)] {
        assert_eq!(
            verdict(&report_on(&document), "non-triviality"),
            ("not-checked", true)
        );
    }
}
