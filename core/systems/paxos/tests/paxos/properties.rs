//! Tests when the properties of Paxos are guaranteed, violated or not checked.

use super::{document, preset, propose, report};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use quorumscope_paxos::SPEC;
use quorumscope_testkit::assertions::{assert_guarantees, assert_guarantees_in};
use quorumscope_testkit::report_on;
use quorumscope_testkit::short_runs::{act, drop_at, early, early_fault, jittered, verdict, with};
use serde_json::{Value, json};

#[test]
fn guaranteed_properties_hold_in_any_scenario() {
    assert_guarantees(SPEC, 100);
}

/// Generates an early proposal, whose messages may go to some acceptors only.
fn early_proposal(acceptors: u16, proposers: u16) -> impl Strategy<Value = Value> {
    let some = || {
        prop::option::of(subsequence(
            Vec::from_iter(0..acceptors),
            1..=acceptors.into(),
        ))
    };
    let what = (
        early(),
        0..proposers,
        select(vec!["A", "B", "C", "8", "red"]),
    );
    let how = (prop::option::of(1..6), some(), some());
    (what, how).prop_map(
        move |((at, node, value), (ballot, prepare_to, accept_to))| {
            let options = [
                ("ballot", json!(ballot)),
                ("prepare_to", json!(prepare_to)),
                ("accept_to", json!(accept_to)),
            ];
            let given = options.into_iter().filter(|(_, option)| !option.is_null());
            let action = propose(at, acceptors + node, value);
            given.fold(action, |action, (field, option)| {
                with(action, field, option)
            })
        },
    )
}

#[test]
fn guaranteed_properties_hold_with_dense_early_faults_and_proposals() {
    let documents = (2..6u16, 1..4u16).prop_flat_map(|(n, proposers)| {
        let settings = (
            any::<bool>(),
            select(vec!["proposer", "all"]),
            select(vec![0, 30, 81]),
            prop::option::of((1..=n, 1..=n)),
        );
        let proposals = vec(early_proposal(n, proposers), 1..6);
        let faults = vec(early_fault(n + proposers + 1), 0..8);
        (settings, proposals, faults).prop_map(move |(settings, proposals, faults)| {
            let (multi, learn, retry, quorums) = settings;
            let (prepare, accept) = quorums.unzip();
            let settings = json!({ "multi": multi, "learn": learn, "retry_ms": retry,
                "prepare_quorum": prepare, "accept_quorum": accept });
            let document = document(settings, [proposals, faults].concat().into());
            with(
                document,
                "cast",
                json!({ "acceptors": n, "proposers": proposers }),
            )
        })
    });
    assert_guarantees_in(SPEC, jittered(documents), 800, &[]);
}

#[test]
fn safety_is_guaranteed_in_every_preset() {
    for name in [
        "normal",
        "not-chosen",
        "raise",
        "disk-promise",
        "duel",
        "multi",
    ] {
        let report = report_on(&preset(name));
        for property in ["agreement", "validity", "learned-chosen"] {
            let (status, guaranteed) = verdict(&report, property);
            assert!(guaranteed && status != "violated", "{property} in {name}");
        }
    }
}

#[test]
fn progress_needs_one_retrying_proposer_that_reaches_a_majority_in_time() {
    let crash = |node| act(0, "crash", node);
    let isolated = act(0, "isolate", 3);
    let lost = drop_at(20, "accept");
    let hasty = json!({ "retry_ms": 30, "backoff_ms": 0 });
    for (settings, script, expected) in [
        (json!({}), json!([]), ("holds", true)),
        (json!({}), json!([crash(0)]), ("holds", true)),
        (json!({}), json!([lost]), ("holds", true)),
        (
            json!({}),
            json!([crash(0), crash(1), act(500, "restart", 1)]),
            ("holds", true),
        ),
        (json!({}), json!([crash(0), crash(1)]), ("violated", false)),
        (json!({}), json!([isolated]), ("violated", false)),
        (json!({}), json!([propose(100, 4, "B")]), ("holds", false)),
        (json!({ "starters": 2 }), json!([]), ("holds", false)),
        (json!({ "starters": 0 }), json!([]), ("not-checked", true)),
        (json!({ "retry_ms": 0 }), json!([]), ("holds", false)),
        (
            json!({ "retry_ms": 0 }),
            json!([lost]),
            ("not-checked", false),
        ),
        (hasty, json!([]), ("violated", false)),
    ] {
        let report = report(settings.clone(), script.clone());
        assert_eq!(
            verdict(&report, "progress"),
            expected,
            "{settings} {script}"
        );
    }
    let cut_short = report_on(&with(document(json!({}), json!([])), "until_ms", 35));
    assert_eq!(verdict(&cut_short, "progress"), ("not-checked", true));
}
