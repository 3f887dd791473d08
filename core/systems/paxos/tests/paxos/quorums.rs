//! Tests quorums other than majorities, and different quorums for the two phases.

use super::{decided, document, propose};
use quorumscope_paxos::SYSTEM;
use quorumscope_testkit::short_runs::{act, alert, assert_card, figures, verdict, with};
use quorumscope_testkit::{read, report_on};
use serde_json::{Value, json};

fn of_four(settings: Value, script: Value) -> Value {
    with(document(settings, script), "cast.acceptors", 4)
}

#[test]
fn with_half_as_a_quorum_each_side_of_a_partition_chooses_its_value() {
    let split = json!([{ "do": "partition", "groups": [[0, 1, 4], [2, 3, 5]] }]);
    let halves = with(of_four(json!({ "starters": 2 }), split), "quorum", 2);
    let report = report_on(&halves);
    assert_eq!(verdict(&report, "agreement"), ("violated", false));
    assert_eq!(verdict(&report, "learned-chosen"), ("holds", true));
    assert_eq!(
        report["properties"][0]["witness"]["values"],
        json!(["A", "B"])
    );
    for phase in ["settings.prepare_quorum", "settings.accept_quorum"] {
        let report = report_on(&with(halves.clone(), phase, 3));
        assert_eq!(report["metrics"]["chosen"], 0, "{phase}");
    }
}

#[test]
fn agreement_holds_exactly_if_the_quorums_of_the_two_phases_intersect() {
    for (prepare, accept) in (1..=4).flat_map(|one| (1..=4).map(move |other| (one, other))) {
        let script = json!([
            with(propose(0, 4, "A"), "accept_to", Vec::from_iter(0..accept)),
            with(
                propose(100, 5, "B"),
                "prepare_to",
                Vec::from_iter(4 - prepare..4)
            ),
        ]);
        let settings = json!({ "starters": 0, "learn": "all",
            "prepare_quorum": prepare, "accept_quorum": accept });
        let document = of_four(settings, script);
        let report = report_on(&document);
        let is_safe = prepare + accept > 4;
        let status = if is_safe { "holds" } else { "violated" };
        assert_eq!(
            verdict(&report, "agreement"),
            (status, is_safe),
            "{document}"
        );
        assert_eq!(report["metrics"]["first_learned_ms"], 40, "{document}");
        let bound = (SYSTEM.bound)(&read(&document)).unwrap();
        assert_eq!(bound.holds, is_safe, "{document}");
    }
}

#[test]
fn a_leader_goes_on_with_a_phase_2_quorum_but_cannot_be_replaced() {
    let script = json!([
        act(50, "crash", 0),
        act(50, "crash", 1),
        propose(100, 4, "B"),
        act(200, "crash", 4)
    ]);
    let flexible = of_four(json!({ "multi": true, "accept_quorum": 2 }), script);
    let report = report_on(&flexible);
    assert_eq!(decided(&report)[2], json!(["A", "B"]));
    assert_eq!(verdict(&report, "progress"), ("holds", false));
    assert_card(&flexible, 5, 4, &["promise 0 of 3"]);
    assert_card(&flexible, 25, 4, &["accepted 0 of 2"]);
    assert!(figures(&flexible, 5)[1].ends_with("3, then 2 of 4"));
    assert_eq!(alert(&flexible, 150), None);
    assert!(alert(&flexible, 250).unwrap().ends_with("needs 3"));
}
