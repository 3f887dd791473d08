//! Tests numbers and short texts as Paxos values.

use super::{decided, document, propose, report};
use quorumscope_testkit::report_on;
use quorumscope_testkit::short_runs::{assert_card, labels, verdict, with};
use serde_json::json;

#[test]
fn a_number_or_a_short_text_is_chosen_and_adopted() {
    for (value, name, number) in [
        (json!(8), "8", json!(8)),
        (json!(0), "0", json!(0)),
        (json!("-3"), "-3", json!(-3)),
        (json!("x"), "X", json!(24)),
        (json!("red"), "red", json!(null)),
        (json!("größer als zwölf"), "größer als zwölf", json!(null)),
    ] {
        let script = json!([
            with(propose(0, 3, ""), "value", value),
            propose(100, 4, "blue")
        ]);
        let document = document(json!({ "starters": 0 }), script);
        let report = report_on(&document);
        assert_eq!(decided(&report), json!([[name], [name], [name]]));
        assert_eq!(report["metrics"]["chosen_value"], number);
        assert_eq!(verdict(&report, "validity"), ("holds", true));
        assert_eq!(labels(&document, 45), [format!("decided({name})")]);
        assert_card(&document, 125, 4, &["not its own blue"]);
    }
}

#[test]
fn a_log_holds_more_values_than_there_are_letters() {
    let values = Vec::from_iter((0..300).map(|index| format!("v{index}")));
    let script = values.iter().map(|value| propose(0, 3, value)).collect();
    let report = report(json!({ "starters": 0, "multi": true }), script);
    assert_eq!(decided(&report)[2], json!(values));
    assert_eq!(verdict(&report, "progress"), ("holds", true));
}
