//! Tests when the properties of atomic commit are guaranteed, violated or not checked.

use super::{document, preset, report};
use proptest::collection::vec;
use proptest::prelude::*;
use quorumscope_commit::SPEC;
use quorumscope_testkit::assertions::{assert_guarantees, assert_guarantees_in};
use quorumscope_testkit::report_on;
use quorumscope_testkit::short_runs::{
    act, drop_at, early_crash, early_fault, jittered, verdict, with,
};
use serde_json::json;

const SAFETY: [&str; 3] = ["agreement", "stability", "validity"];

#[test]
fn guaranteed_properties_hold_in_any_scenario() {
    assert_guarantees(SPEC, 100);
}

#[test]
fn guaranteed_properties_hold_with_dense_early_faults() {
    let documents = (1..5u16).prop_flat_map(|n| {
        let settings = (
            2..=3,
            any::<[bool; 2]>(),
            prop::option::weighted(0.1, 1..=n),
        );
        (settings, vec(early_fault(n + 1), 0..8)).prop_map(move |((phases, flags, no), script)| {
            let settings = json!({ "phases": phases, "acks": flags[0], "cooperative": flags[1],
                "vote_no": Vec::from_iter(no) });
            with(document(settings, script.into()), "cast.participants", n)
        })
    });
    assert_guarantees_in(SPEC, jittered(documents), 600, &[]);
}

#[test]
fn three_phase_commit_tolerates_crashes_with_the_shortest_safe_timeouts() {
    let documents = vec(early_crash(5), 1..6).prop_map(|script| {
        let settings = json!({ "phases": 3, "timeout_ms": 41, "doubt_ms": 123 });
        with(document(settings, script.into()), "cast.participants", 4)
    });
    assert_guarantees_in(SPEC, jittered(documents), 600, &[]);
}

#[test]
fn two_phase_commit_is_safe_under_a_partition_and_blocks_until_it_heals() {
    let split = with(preset("3pc-partition"), "settings.phases", 2);
    let report = report_on(&split);
    for property in SAFETY {
        assert_eq!(verdict(&report, property), ("holds", true), "{property}");
    }
    assert_eq!(verdict(&report, "termination"), ("violated", false));
    let mut healed = split;
    healed["script"][0]["until_ms"] = 500.into();
    assert_eq!(verdict(&report_on(&healed), "termination"), ("holds", true));
}

#[test]
fn three_phase_commit_guarantees_agreement_only_in_a_synchronous_network() {
    let slow = json!({ "do": "slow", "extra_ms": 1 });
    // With d = 10 ms, the conditions are T ≥ 20 ms and D ≥ 2T + 20 ms.
    for (timeout, doubt, script, guaranteed) in [
        (20, 60, json!([]), true),
        (19, 250, json!([]), false),
        (20, 59, json!([]), false),
        (100, 250, json!([act(15, "crash", 0)]), true),
        (100, 250, json!([drop_at(20, "precommit")]), false),
        (100, 250, json!([slow]), false),
        (100, 250, json!([act(25, "time-out", 0)]), false),
    ] {
        let settings = json!({ "phases": 3, "timeout_ms": timeout, "doubt_ms": doubt });
        let report = report(settings.clone(), script.clone());
        for property in ["agreement", "termination"] {
            let expected = ("holds", guaranteed);
            assert_eq!(verdict(&report, property), expected, "{settings} {script}");
        }
    }
    let unbounded = json!({ "model": "exponential", "mean_ms": 1 });
    let report = report_on(&with(preset("3pc"), "latency", unbounded));
    assert_eq!(verdict(&report, "agreement"), ("holds", false));
}

#[test]
fn a_partition_of_three_phase_commit_violates_only_agreement() {
    let report = report_on(&preset("3pc-partition"));
    let verdicts = SAFETY.map(|property| verdict(&report, property));
    assert_eq!(
        verdicts,
        [("violated", false), ("holds", true), ("holds", true)]
    );
    let witness = &report["properties"][0]["witness"];
    assert_eq!(
        witness["says"],
        "coordinator 0 committed, but participant 2 aborted"
    );
    assert_eq!(witness["at_ms"], 610.0);
}

#[test]
fn termination_is_not_checked_while_a_decision_may_still_come() {
    let cut_short = report_on(&with(preset("normal"), "until_ms", 25));
    assert_eq!(verdict(&cut_short, "termination"), ("not-checked", true));
    let recovered = report_on(&preset("blocked"));
    assert_eq!(verdict(&recovered, "termination"), ("holds", true));
    let blocked = report_on(&preset("beside-paxos"));
    assert_eq!(verdict(&blocked, "termination"), ("violated", false));
}

#[test]
fn two_phase_commit_is_blocked_only_if_nobody_can_tell_the_decision() {
    let crash = act(22, "crash", 0);
    let lost = drop_at(20, "commit");
    let lost_once = with(lost.clone(), "to", 2);
    for (script, cooperative, until, expected) in [
        (json!([crash]), false, 25, "not-checked"),
        (json!([act(0, "crash", 0)]), false, 25, "not-checked"),
        (json!([lost_once, crash]), true, 100, "not-checked"),
        (json!([lost_once, crash]), false, 100, "violated"),
        // Only votes, or decision requests, are in flight.
        (json!([act(15, "crash", 0)]), true, 18, "violated"),
        (json!([lost, crash]), true, 265, "violated"),
    ] {
        let document = document(json!({ "cooperative": cooperative }), script);
        let report = report_on(&with(document.clone(), "until_ms", until));
        assert_eq!(verdict(&report, "termination").0, expected, "{document}");
    }
}

#[test]
fn a_loss_is_part_of_a_crash_only_if_the_sender_takes_no_further_step() {
    let lost = with(drop_at(20, "precommit"), "to", 2);
    for (script, guaranteed) in [
        (preset("3pc-takeover")["script"].take(), true),
        (json!([lost, act(21, "crash", 0)]), true),
        (json!([lost, act(39, "restart", 0)]), true),
        (json!([act(20, "silence", 0), act(21, "crash", 0)]), true),
        (json!([act(20, "silence", 0), act(21, "restart", 0)]), false),
        (json!([lost, act(41, "crash", 0)]), false),
        (json!([lost, act(21, "crash", 3)]), false),
        (
            json!([lost, act(21, "crash", 0), drop_at(30, "precommit-ack")]),
            false,
        ),
    ] {
        let report = report(json!({ "phases": 3 }), script.clone());
        for property in ["agreement", "termination"] {
            assert_eq!(
                verdict(&report, property),
                ("holds", guaranteed),
                "{script}"
            );
        }
    }
}
