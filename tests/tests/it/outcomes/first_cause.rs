//! Tests that a reason names the first cause, and that a title names what was violated.

use super::evidence::{at, check};
use quorumscope_explain::outcome::{self, Cause, Grade, Outcome, Progress, Standing};
use quorumscope_export::link;
use quorumscope_systems as systems;
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

fn outcome_of(query: &str, action: Option<Value>) -> Outcome {
    let mut document = link::open(query).expect(query).0.to_value();
    document["script"]
        .as_array_mut()
        .expect("a list")
        .extend(action);
    outcome::explain_blocking(&*run(&read(&document))).expect("it has ended")
}

#[test]
fn a_run_that_fails_without_its_faults_names_the_setting() {
    let query = "?preset=delegation&call_timeout_ms=100";
    check(
        query,
        &[],
        "requests-failed",
        "“Provider timeout”",
        &["crash"],
    );
    let cause = Cause::Setting("settings.call_timeout_ms".into());
    let outcome = outcome_of(query, None);
    assert!(outcome.causes().contains(&cause) && !outcome.causes().contains(&Cause::Action(0)));
    let cut = json!({ "at_ms": 100, "do": "cut", "from": 5, "to": 4 });
    check(
        "?protocol=election&n=6&seed=509&latency=150..150",
        &[cut],
        "violated",
        "round trip",
        &["is lost"],
    );
}

#[test]
fn too_much_load_is_told_against_the_capacity() {
    for query in ["?preset=scaling&rate_per_s=25", "?preset=scaling&n=2"] {
        check(query, &[], "requests-failed", "Capacity", &["Queue"]);
    }
}

#[test]
fn a_timeout_below_a_slowed_round_trip_is_named() {
    let slow = json!({ "at_ms": 1000, "do": "slow", "from": 1, "extra_ms": 500 });
    check(
        "?preset=parallelism",
        &[slow],
        "stuck",
        "can take 540 ms, but",
        &[],
    );
}

#[test]
fn a_delay_that_never_acted_is_no_part_of_the_round_trip() {
    let idle = json!({ "at_ms": 900_000, "do": "slow", "from": 1, "extra_ms": 500 });
    let query = "?preset=parallelism&latency=300";
    check(query, &[idle], "stuck", "can take 600 ms, but", &[]);
}

#[test]
fn a_run_that_had_nothing_to_decide_has_not_failed() {
    let outcome = outcome_of("?requests=0", None);
    let grade = |outcome| {
        let progress = Progress {
            outcome,
            is_unattacked: false,
            is_stalled: false,
            may_replace_leader: false,
            has_failed_request: false,
            lacks_decision: true,
            has_ended: true,
            is_checked: false,
            is_beyond_bound: false,
        };
        Standing::of(progress).grade()
    };
    assert_eq!(outcome.grade(), Grade::Good);
    assert_eq!(grade(Some(&outcome)), Grade::Unchecked);
    assert_eq!(grade(None), Grade::Failed);
}

#[test]
fn endless_elections_are_not_tolerated_without_a_word() {
    let deaf = json!({ "at_ms": 900, "do": "omit", "node": 2, "direction": "receive" });
    let outcome = outcome_of("?preset=raft-failover", Some(deaf));
    assert_eq!(
        (outcome.title(), outcome.grade()),
        ("No stable leader", Grade::Doubtful)
    );
    assert!(outcome.text().contains("41 times"), "{outcome:?}");
}

#[test]
fn a_bystander_of_a_violation_is_no_cause() {
    let outcome = outcome_of("?preset=crashed-or-slow", Some(at(100, "isolate", 2)));
    let isolation = systems::presets::find("crashed-or-slow")
        .expect("a preset")
        .scenario()
        .script
        .len();
    assert_eq!(outcome.causes(), [Cause::Action(isolation)]);
}

#[test]
fn a_sender_that_nobody_understands_has_no_vote() {
    let garbled = [2, 3].map(
        |node| json!({ "do": "omit", "node": node, "cause": "corruption", "checksum": false }),
    );
    for system in ["pbft", "hotstuff"] {
        check(
            &format!("?protocol={system}"),
            &garbled,
            "no-quorum",
            "2 of 4",
            &["wait for"],
        );
    }
}

#[test]
fn a_quorum_that_needs_a_traitor_says_so() {
    let said = "needs a traitor's vote";
    check(
        "?n=4&f=1&attack=corrupt-reply",
        &[at(500, "crash", 1)],
        "unguaranteed",
        said,
        &[],
    );
}

#[test]
fn only_conflicting_decisions_violate_safety() {
    assert_eq!(
        outcome_of("?n=4&f=2&attack=two-faced", None).title(),
        "Safety violated"
    );
    let forced = outcome_of("?n=4&f=2&attack=false-view-change", None);
    assert_eq!(forced.title(), "“No forced view change” violated");
}
