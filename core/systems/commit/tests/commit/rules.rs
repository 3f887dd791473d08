//! Tests timeouts, lost messages and restarts in atomic commit.

use super::{document, log, outcome, report};
use quorumscope_testkit::report_on;
use quorumscope_testkit::short_runs::{act, alert, drop_at, stale, verdict, wipe, with};
use serde_json::json;

#[test]
fn a_missing_vote_aborts_after_the_coordinator_timeout() {
    let script = json!([with(drop_at(10, "vote-yes"), "from", 2)]);
    assert_eq!(
        outcome(&report(json!({}), script.clone())),
        json!([0, 3, 0, 110])
    );
    let sooner = report(json!({ "timeout_ms": 40 }), script);
    assert_eq!(outcome(&sooner), json!([0, 3, 0, 50]));
}

#[test]
fn a_participant_that_has_not_voted_aborts_and_then_votes_no() {
    let alone = report(json!({}), json!([act(0, "crash", 0)]));
    assert_eq!(outcome(&alone), json!([0, 3, 0, 250]));
    let late = report(json!({ "doubt_ms": 5 }), json!([]));
    assert_eq!(outcome(&late), json!([0, 3, 0, 5]));
    assert_eq!(late["messages"]["sent"]["vote-no"], 3);
}

#[test]
fn a_working_participant_aborts_when_it_is_asked() {
    let unasked = with(drop_at(0, "prepare"), "to", 3);
    let script = json!([unasked, act(15, "crash", 0), act(50, "time-out", 1)]);
    // Only the backup coordinator of 3PC passes the decision on.
    for (phases, last) in [(2, 280), (3, 80)] {
        let report = report(json!({ "phases": phases }), script.clone());
        assert_eq!(outcome(&report), json!([0, 3, 0, last]));
        assert_eq!(log(&report, 3), json!(["aborted"]));
    }
}

#[test]
fn the_decision_is_resent_only_where_an_acknowledgement_is_missing() {
    let script = json!([with(drop_at(20, "commit"), "to", 2)]);
    let resent = report(json!({}), script.clone());
    assert_eq!(outcome(&resent), json!([3, 0, 0, 130]));
    assert_eq!(resent["messages"]["sent"]["commit"], 4);
    assert_eq!(log(&resent, 0), json!(["start", "committed", "end"]));
    for (cooperative, requests) in [(false, 1), (true, 3)] {
        let settings = json!({ "acks": false, "cooperative": cooperative });
        let asked = report(settings, script.clone());
        assert_eq!(outcome(&asked), json!([3, 0, 0, 280]));
        assert_eq!(asked["messages"]["sent"]["decision-request"], requests);
        assert_eq!(log(&asked, 0), json!(["start", "committed"]));
    }
}

#[test]
fn participants_in_doubt_ask_again_and_never_decide_alone() {
    let blocked = document(json!({}), json!([act(15, "crash", 0)]));
    let report = report_on(&with(blocked, "until_ms", 1000));
    // At 260, 510 and 760 ms, each of the three participants asks the three other nodes.
    let sent = json!({ "prepare": 3, "vote-yes": 3, "decision-request": 27 });
    assert_eq!(report["messages"]["sent"], sent);
}

#[test]
fn a_participant_that_is_down_is_not_counted_as_in_doubt() {
    let report = report(json!({}), json!([act(15, "crash", 2)]));
    assert_eq!(outcome(&report), json!([2, 0, 0, 30]));
    assert_eq!(log(&report, 2), json!(["prepared"]));
    assert_eq!(verdict(&report, "termination"), ("holds", true));
}

#[test]
fn a_restarted_coordinator_resends_unless_it_has_logged_the_end() {
    for (restart, commits) in [
        (act(35, "restart", 0), 6),
        (act(100, "restart", 0), 3),
        (stale(100, 0, 1), 6),
    ] {
        let report = report(json!({}), json!([restart]));
        assert_eq!(report["messages"]["sent"]["commit"], commits, "{restart}");
        assert_eq!(log(&report, 0), json!(["start", "committed", "end"]));
    }
}

#[test]
fn a_node_recovers_the_phase_that_its_disk_has_kept() {
    for (restart, node, expected, agreement) in [
        (act(5, "restart", 1), 1, json!(["aborted"]), ("holds", true)),
        (
            act(100, "restart", 1),
            1,
            json!(["prepared", "committed"]),
            ("holds", true),
        ),
        (
            stale(100, 1, 1),
            1,
            json!(["prepared", "committed"]),
            ("holds", false),
        ),
        (stale(100, 1, 2), 1, json!(["aborted"]), ("violated", false)),
        (wipe(100, 1), 1, json!(["aborted"]), ("violated", false)),
        (
            stale(100, 0, 2),
            0,
            json!(["start", "aborted", "end"]),
            ("violated", false),
        ),
        (
            wipe(100, 0),
            0,
            json!(["aborted", "end"]),
            ("violated", false),
        ),
    ] {
        let report = report(json!({}), json!([restart]));
        assert_eq!(log(&report, node), expected, "{restart}");
        assert_eq!(verdict(&report, "agreement"), agreement, "{restart}");
        assert_eq!(verdict(&report, "stability"), agreement, "{restart}");
    }
}

#[test]
fn a_forced_timeout_fires_the_pending_timer() {
    for (phases, script, expected) in [
        (2, json!([act(15, "time-out", 0)]), json!([0, 3, 0, 25])),
        (2, json!([act(5, "time-out", 1)]), json!([0, 3, 0, 30])),
        (
            2,
            json!([drop_at(20, "commit"), act(50, "time-out", 0)]),
            json!([3, 0, 0, 60]),
        ),
        (3, json!([act(25, "time-out", 0)]), json!([3, 0, 0, 35])),
        (
            3,
            json!([act(15, "crash", 0), act(50, "time-out", 3)]),
            json!([0, 3, 0, 80]),
        ),
    ] {
        let report = report(json!({ "phases": phases }), script.clone());
        assert_eq!(outcome(&report), expected, "{script}");
    }
    let done = report(json!({}), json!([act(100, "time-out", 0)]));
    assert_eq!(done["no_effect"][0]["action"], 0);
}

#[test]
fn three_phase_commit_ends_without_the_nodes_that_crashed() {
    let crash = |at, node| act(at, "crash", node);
    for (script, expected) in [
        // The coordinator commits T after its precommit.
        (json!([crash(15, 2)]), json!([2, 0, 0, 130])),
        // All are precommitted, so the backup needs no precommit round.
        (json!([crash(25, 0)]), json!([3, 0, 0, 290])),
        // Participant 2 takes over 2D after its vote, and waits T for the missing report.
        (json!([crash(15, 0), crash(15, 1)]), json!([0, 2, 0, 620])),
        // The backup adopts the decision that participant 3 reports.
        (
            json!([with(drop_at(40, "commit"), "to", 1), crash(45, 0)]),
            json!([3, 0, 0, 280]),
        ),
    ] {
        let report = report(json!({ "phases": 3 }), script.clone());
        assert_eq!(outcome(&report), expected, "{script}");
    }
}

#[test]
fn a_restarted_node_in_doubt_only_asks_in_three_phase_commit() {
    let three_phases = |script| report(json!({ "phases": 3 }), script);
    let coordinator = three_phases(json!([act(25, "restart", 0)]));
    let learned = json!(["start", "precommitted", "committed", "end"]);
    assert_eq!(log(&coordinator, 0), learned);
    let silent = three_phases(json!([act(15, "crash", 0), act(15, "restart", 2)]));
    assert_eq!(silent["messages"]["sent"]["state-report"], 1);
    assert_eq!(outcome(&silent), json!([0, 3, 0, 370]));
}

#[test]
fn three_phase_commit_recovers_from_a_total_failure_once_all_nodes_are_back() {
    // At 25 ms only the coordinator is precommitted, and at 35 ms all are.
    for (at, cooperative) in [(25, true), (35, true), (35, false)] {
        for (back, committed, termination) in [
            (0..4, 3, ("holds", true)),
            (0..3, 0, ("violated", false)),
            (1..4, 0, ("violated", false)),
        ] {
            let crashes = (0..4).map(|node| act(at, "crash", node));
            let script = crashes.chain(back.map(|node| act(500, "restart", node)));
            let settings = json!({ "phases": 3, "cooperative": cooperative });
            let document = document(settings, script.collect());
            let report = report_on(&document);
            assert_eq!(report["metrics"]["committed"], committed, "{document}");
            assert_eq!(verdict(&report, "termination"), termination, "{document}");
            assert_eq!(
                alert(&document, 505).is_some(),
                committed == 0,
                "{document}"
            );
        }
    }
}

#[test]
fn an_abort_by_the_last_node_to_fail_survives_a_total_failure() {
    let crashes = [(25, 0), (25, 2), (25, 3), (400, 1)].map(|(at, node)| act(at, "crash", node));
    let restarts =
        [(500, 0), (500, 2), (500, 3), (1500, 1)].map(|(at, node)| act(at, "restart", node));
    let script = [&[drop_at(20, "precommit")][..], &crashes, &restarts].concat();
    let report = report(json!({ "phases": 3 }), script.into());
    assert_eq!(report["metrics"]["aborted"], 3);
    assert_eq!(
        log(&report, 0),
        json!(["start", "precommitted", "aborted", "end"])
    );
}
