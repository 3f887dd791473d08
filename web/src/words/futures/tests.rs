//! Two ways of a run are named after what was changed, and compared by what happened.

use super::*;
use crate::run::session::Session;
use quorumscope_core::engine::scenario::Scenario;
use serde_json::{Value, json};

fn with(document: &Value) -> Scenario {
    Scenario::parse(&document.to_string()).expect("a scenario")
}

fn crash(node: u16) -> Value {
    json!({ "at_ms": 300, "do": "crash", "node": node })
}

/// How the usual run differs from this one.
fn compared(document: &Value) -> Difference {
    let runs = [Scenario::default(), with(document)].map(|scenario| {
        let mut session = Session::open(&scenario);
        session.explore(&mut || true);
        (scenario, session.reader())
    });
    let [(old, older), (new, newer)] = &runs;
    older.event_log(|one| {
        newer.event_log(|other| {
            let older = Way {
                scenario: old,
                run: one,
            };
            let newer = Way {
                scenario: new,
                run: other,
            };
            difference(older, newer, old.until)
        })
    })
}

#[test]
fn two_ways_are_called_after_what_was_changed() {
    let plain = Scenario::default();
    let one = with(&json!({ "script": [crash(3)] }));
    assert_eq!(names(&plain, &one), ["Without the crash", "With the crash"]);
    assert_eq!(names(&one, &plain), ["With the crash", "Without the crash"]);
    let more = with(&json!({ "script": [crash(3), { "do": "silence", "node": 1 }] }));
    assert_eq!(names(&plain, &more)[1], "With the faults");
    assert_eq!(names(&one, &more)[1], "With the silence");
    let patient = with(&json!({ "settings": { "view_timeout_ms": 800 } }));
    let timeouts = ["View-change timeout 500 ms", "View-change timeout 800 ms"];
    assert_eq!(names(&plain, &patient), timeouts);
    let seed = with(&json!({ "seed": 5 }));
    assert_eq!(names(&plain, &seed)[1], "After the change");
}

#[test]
fn a_crashed_backup_delays_an_answer_and_a_crashed_primary_changes_the_view() {
    let backup = compared(&json!({ "script": [crash(3)] }));
    assert!(
        backup.says.ends_with("later, no view change."),
        "{backup:?}"
    );
    assert_eq!(backup.first.map(|(_, at)| at), Some(Time(300_000)));
    let primary = compared(&json!({ "script": [crash(0)] }));
    assert!(
        primary.says.ends_with("later, view 1 instead of 0."),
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
fn what_stops_everything_leaves_answers_out() {
    let two = compared(&json!({ "script": [crash(2), crash(3)] }));
    assert!(two.says.contains(" is not answered, "), "{two:?}");
}

#[test]
fn a_run_like_the_other_does_not_differ() {
    let same = compared(&json!({}));
    assert_eq!(same.first, None);
    assert_eq!(same.says, "response times are unchanged, no view change.");
}
