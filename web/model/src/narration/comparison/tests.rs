//! Tests of labelling and comparing two runs.

use super::*;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::session::Session;
use serde_json::{Value, json};

fn parse_scenario(document: &Value) -> Scenario {
    Scenario::parse(&document.to_string()).expect("a scenario")
}

fn crash(node: u16) -> Value {
    json!({ "at_ms": 300, "do": "crash", "node": node })
}

/// Compares the default run with this scenario's.
fn compared(document: &Value) -> Difference {
    let runs = [Scenario::default(), parse_scenario(document)].map(|scenario| {
        let mut session = Session::open(&scenario);
        session.precompute(&mut || true);
        (scenario, session.reader())
    });
    let [(old, older), (new, newer)] = &runs;
    older.event_log(|one| {
        newer.event_log(|other| {
            let older = ComparedRun {
                scenario: old,
                event_log: one,
            };
            let newer = ComparedRun {
                scenario: new,
                event_log: other,
            };
            difference(older, newer, old.until)
        })
    })
}

#[test]
fn runs_are_labelled_by_their_difference() {
    let plain = Scenario::default();
    let one = parse_scenario(&json!({ "script": [crash(3)] }));
    assert_eq!(names(&plain, &one), ["Without the crash", "With the crash"]);
    assert_eq!(names(&one, &plain), ["With the crash", "Without the crash"]);
    let more = parse_scenario(&json!({ "script": [crash(3), { "do": "silence", "node": 1 }] }));
    assert_eq!(names(&plain, &more)[1], "With the faults");
    assert_eq!(names(&one, &more)[1], "With the silence");
    let longer_timeout = parse_scenario(&json!({ "settings": { "view_timeout_ms": 800 } }));
    let timeouts = ["View-change timeout 500 ms", "View-change timeout 800 ms"];
    assert_eq!(names(&plain, &longer_timeout), timeouts);
    let seed = parse_scenario(&json!({ "seed": 5 }));
    assert_eq!(names(&plain, &seed)[1], "After the change");
}

#[test]
fn a_crashed_backup_delays_an_answer_and_a_crashed_primary_changes_the_view() {
    let backup = compared(&json!({ "script": [crash(3)] }));
    assert!(
        backup.description.ends_with("later, no view change."),
        "{backup:?}"
    );
    assert_eq!(backup.first.map(|(_, at)| at), Some(Time(300_000)));
    let primary = compared(&json!({ "script": [crash(0)] }));
    assert!(
        primary.description.ends_with("later, view 1 instead of 0."),
        "{primary:?}"
    );
    let row = |name: &str| {
        let found = primary.rows.iter().find(|(title, _)| title == name);
        found.map(|(_, values)| values.clone()).expect("a row")
    };
    assert_eq!(row("Answered"), ["5 of 5", "5 of 5"]);
    assert_eq!(row("View"), ["0", "1"]);
}

#[test]
fn quorum_loss_leaves_requests_unanswered() {
    let two = compared(&json!({ "script": [crash(2), crash(3)] }));
    assert!(two.description.contains(" is not answered, "), "{two:?}");
}

#[test]
fn identical_runs_do_not_differ() {
    let same = compared(&json!({}));
    assert_eq!(same.first, None);
    assert_eq!(
        same.description,
        "response times are unchanged, no view change."
    );
}
