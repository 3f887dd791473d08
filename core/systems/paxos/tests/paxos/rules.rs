//! Tests ballots, retries, restarts and leadership in Paxos.

use super::{accepted, decided, document, holds, outcome, preset, promised, propose, report};
use quorumscope_testkit::report_on;
use quorumscope_testkit::short_runs::{act, drop_at, stale, verdict, wipe, with};
use serde_json::{Value, json};

/// Runs a script without initial proposals or retries, and returns the report.
fn scripted(script: Value) -> Value {
    report(json!({ "starters": 0, "retry_ms": 0 }), script)
}

fn ballot(at_ms: u64, node: u16, value: &str, number: u32) -> Value {
    with(propose(at_ms, node, value), "ballot", number)
}

#[test]
fn a_proposer_decides_after_four_delays_and_a_leader_after_two() {
    let multi = document(json!({ "multi": true }), json!([propose(100, 3, "B")]));
    for (until, expected) in [
        (39, &[][..]),
        (41, &["A"]),
        (119, &["A"]),
        (121, &["A", "B"]),
    ] {
        let report = report_on(&with(multi.clone(), "until_ms", until));
        assert_eq!(decided(&report)[0], json!(expected), "at {until} ms");
    }
}

#[test]
fn the_higher_proposer_wins_between_equal_ballot_numbers() {
    let report = report(json!({ "starters": 2 }), json!([]));
    assert_eq!(report["metrics"]["first_chosen_ms"], 30);
    assert_eq!(decided(&report), json!([["B"], ["B"], ["B"]]));
}

#[test]
fn a_ballot_number_exceeds_the_last_one_and_by_default_every_refusal() {
    let refused = [ballot(0, 4, "A", 7), propose(100, 3, "B")];
    for (last, expected) in [
        (json!([ballot(200, 4, "C", 2)]), [8, 4]),
        (json!([propose(200, 3, "C")]), [8, 3]),
        (json!([ballot(200, 3, "C", 20)]), [20, 3]),
        (json!([ballot(200, 3, "C", 5)]), [7, 4]),
        (
            json!([act(150, "restart", 4), propose(200, 4, "C")]),
            [8, 4],
        ),
        (json!([wipe(150, 4), propose(200, 4, "C")]), [7, 4]),
    ] {
        let script = refused.iter().chain(last.as_array().unwrap()).cloned();
        assert_eq!(
            promised(&scripted(script.collect()))[0],
            json!(expected),
            "{last}"
        );
    }
}

#[test]
fn a_refusal_does_not_end_an_attempt() {
    let rival = with(ballot(0, 4, "B", 9), "prepare_to", json!([0]));
    let report = scripted(json!([rival, propose(100, 3, "A")]));
    assert_eq!(report["messages"]["sent"]["nack"], 2);
    assert_eq!(outcome(&report), json!([2, 1, 1, 130, 150]));
}

#[test]
fn duplicates_and_replies_to_old_ballots_do_not_count() {
    let twice = json!({ "do": "duplicate", "per_mille": 1000 });
    let to_one = |field| with(propose(0, 3, "A"), field, json!([0]));
    let next = with(propose(15, 3, "B"), "prepare_to", json!([1]));
    for script in [
        json!([twice, to_one("prepare_to")]),
        json!([twice, to_one("accept_to")]),
        json!([propose(0, 3, "A"), next]),
    ] {
        let report = scripted(script.clone());
        assert_eq!(report["metrics"]["chosen"], 0, "{script}");
        assert_eq!(decided(&report), json!([[], [], []]), "{script}");
    }
}

#[test]
fn a_retry_goes_to_all_acceptors_after_the_timeout_and_a_random_backoff() {
    let narrow = json!([{ "do": "propose", "node": 3, "value": "A",
        "prepare_to": [0], "accept_to": [0] }]);
    let exact = report(json!({ "starters": 0, "backoff_ms": 0 }), narrow.clone());
    assert_eq!(outcome(&exact), json!([2, 1, 1, 230, 250]));
    let random = document(json!({ "starters": 0 }), narrow);
    let chosen_ms = |seed: u32| {
        let report = report_on(&with(random.clone(), "seed", seed));
        report["metrics"]["first_chosen_ms"].as_f64().unwrap()
    };
    let times = Vec::from_iter((0..20).map(chosen_ms));
    assert!(
        times.iter().all(|ms| (230.0..=330.0).contains(ms)),
        "{times:?}"
    );
    assert!(times.iter().any(|ms| *ms < 280.0) && times.iter().any(|ms| *ms > 280.0));
}

#[test]
fn a_forced_timeout_retries_at_once_unless_the_proposer_is_idle() {
    for retry in [0, 200] {
        let script = json!([drop_at(20, "accept"), act(100, "time-out", 3)]);
        let report = report(json!({ "retry_ms": retry }), script);
        assert_eq!(outcome(&report), json!([2, 1, 1, 130, 150]));
    }
    let idle = scripted(json!([act(100, "time-out", 3)]));
    assert_eq!(outcome(&idle), json!([0, 0, null, null, null]));
    assert_eq!(idle["no_effect"][0]["action"], 0);
}

#[test]
fn an_acceptor_recovers_what_its_disk_has_kept() {
    for (fault, promise, acceptance) in [
        (act(100, "crash", 1), json!([1, 3]), holds([1, 3], "A")),
        (act(100, "restart", 1), json!([1, 3]), holds([1, 3], "A")),
        (stale(100, 1, 1), json!([1, 3]), json!([])),
        (stale(100, 1, 2), json!(null), json!([])),
        (wipe(100, 1), json!(null), json!([])),
        // The accept request was sent before the restart, so it is lost.
        (act(25, "restart", 1), json!([1, 3]), json!([])),
    ] {
        let report = report(json!({}), json!([fault]));
        assert_eq!(promised(&report)[1], promise, "{fault}");
        assert_eq!(accepted(&report)[1], acceptance, "{fault}");
    }
}

#[test]
fn an_acceptor_that_loses_its_disk_lets_a_second_value_be_chosen() {
    for restart in [stale(50, 1, 1), wipe(50, 1)] {
        let mut document = preset("disk-value");
        document["script"][1] = restart;
        let report = report_on(&document);
        assert_eq!(outcome(&report), json!([2, 2, 24, 30, 50]));
        assert_eq!(verdict(&report, "agreement"), ("violated", false));
        let witness = &report["properties"][0]["witness"];
        assert_eq!(witness["values"], json!(["X", "Y"]));
    }
}

#[test]
fn a_restarted_proposer_is_idle_although_its_value_is_chosen() {
    let report = report(json!({}), json!([act(25, "restart", 3)]));
    assert_eq!(outcome(&report), json!([1, 1, 1, 30, null]));
    assert_eq!(decided(&report), json!([[], [], []]));
}

#[test]
fn a_refused_leader_prepares_again_and_moves_its_value_to_the_next_slot() {
    let script = [(100, 4, "B"), (200, 3, "C"), (250, 3, "D")];
    let script = script.map(|(at, node, value)| propose(at, node, value));
    let report = report(json!({ "multi": true, "retry_ms": 0 }), json!(script));
    assert_eq!(promised(&report)[0], json!([2, 3]));
    let all = ["A", "B", "C", "D"];
    assert_eq!(decided(&report), json!([all, ["A", "B"], all]));
}

#[test]
fn a_retry_keeps_a_reported_value_in_its_slot() {
    let script = json!([drop_at(30, "accepted"), propose(500, 3, "B")]);
    let report = report(json!({ "multi": true }), script);
    assert_eq!(report["metrics"]["ballots"], 2);
    assert_eq!(decided(&report)[2], json!(["A", "B"]));
}

#[test]
fn retries_of_a_single_proposer_can_choose_one_proposal_in_two_slots() {
    let script = json!([
        with(propose(0, 3, "A"), "accept_to", [0]),
        with(propose(30, 3, "B"), "accept_to", [1]),
        { "at_ms": 60, "do": "cut", "from": 3, "to": 0, "until_ms": 100 },
        act(60, "time-out", 3),
        { "at_ms": 80, "do": "cut", "from": 3, "to": 2, "until_ms": 81 },
        { "at_ms": 85, "do": "tamper", "message": 99, "to": 1, "how": "drop", "kinds": ["accept"], "sequence": 1 },
        act(130, "crash", 2),
        act(140, "time-out", 3),
    ]);
    let report = report(
        json!({ "multi": true, "starters": 0, "retry_ms": 0 }),
        script,
    );
    assert_eq!(decided(&report)[2], json!(["A", "B", "A"]));
    assert_eq!(verdict(&report, "agreement"), ("holds", true));
}

#[test]
fn an_old_value_wins_if_a_restart_gives_it_the_promised_ballot() {
    let stored = include_str!("../../counterexamples/forget-ballot.json");
    for (broken, value, chosen) in [("forget-ballot", "A", 2), ("none", "B", 1)] {
        let report = report_on(&with(stored.parse().unwrap(), "settings.broken", broken));
        assert_eq!(accepted(&report)[2], holds([4, 3], value));
        assert_eq!(report["metrics"]["chosen"], chosen);
    }
}
