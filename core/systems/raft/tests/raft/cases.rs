//! Tests Raft against published bugs and exam questions, each with its expected result.

use super::{run, scenario, with};
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::report::report;
use quorumscope_testkit::assertions::{guarantee, metric, sent};
use quorumscope_testkit::broken;
use serde_json::{Value, json};

fn report_of(fields: &Value) -> Value {
    report(&*run(fields))
}

fn progress(report: &Value) -> &Value {
    let mut all = report["properties"].as_array().into_iter().flatten();
    let found = all.find(|property| property["name"] == "progress");
    found.unwrap_or(&Value::Null)
}

fn terms(report: &Value, server: usize) -> Value {
    let log = report["servers"][server]["state"]["log"].as_array();
    let entries = log.into_iter().flatten();
    entries.map(|entry| entry["term"].clone()).collect()
}

/// Returns a scenario in which leader 0 is removed, and the new configuration reaches no other
/// server for a second (thesis, figure 4.6).
fn leader_removed(change: &str, cut_at: u32) -> Value {
    json!({ "nodes": 2, "workload": { "requests": 0 }, "until_ms": 15_000,
        "settings": { "change": change }, "script": [
        { "at_ms": 100, "do": "time-out", "node": 0 },
        { "at_ms": cut_at, "until_ms": 2000, "do": "cut", "from": 0, "to": 1 },
        { "at_ms": 1000, "do": "members", "members": [1] },
        { "at_ms": 3000, "do": "request" }] })
}

#[test]
fn a_removed_leader_campaigns_until_its_removal_is_committed() {
    for (change, cut_at) in [("single", 1000), ("joint", 1000), ("joint", 1015)] {
        for option in ["no_op", "pre_vote", "check_quorum"] {
            let more = json!({ "settings": { option: true } });
            let report = report_of(&with(leader_removed(change, cut_at), &more));
            let state = |server: usize| &report["servers"][server]["state"];
            let case = format!("{change}, {cut_at}, {option}");
            assert_eq!(report["clients"][0]["state"]["answered"], 1, "{case}");
            assert_eq!(state(1)["role"], "leader", "{case}");
            assert_eq!(state(1)["members"], json!([1]), "{case}");
            assert_eq!(state(0)["role"], "follower", "{case}");
            assert!(state(0)["term"].as_u64() < state(1)["term"].as_u64());
            assert_eq!(progress(&report)["status"], "holds", "{case}");
        }
    }
}

/// Liveness holds after any two membership changes, combined with a partition and a restart.
#[test]
fn progress_holds_after_membership_changes() {
    let configurations = [&[1, 2, 3][..], &[3], &[0, 1], &[2, 3], &[0, 1, 2], &[1, 2]];
    for seed in 0..72_usize {
        let guard = ["pre_vote", "check_quorum"][seed / 36];
        let change = ["joint", "joint", "single"][seed % 5 % 3];
        let world = run(&json!({
            "nodes": 4, "seed": seed, "until_ms": 15_000, "workload": { "requests": 0 },
            "settings": { guard: true, "change": change, "snapshot_every": seed % 4 },
            "script": [
                { "do": "time-out", "node": 0 },
                { "at_ms": 500, "do": "members", "members": configurations[seed % 6] },
                { "at_ms": 500 + seed % 7 * 8, "until_ms": 1500, "do": "partition",
                    "groups": [[0], [1, 2, 3]] },
                { "at_ms": 2500, "do": "members", "members": configurations[seed / 6 % 6] },
                { "at_ms": 2515, "do": "restart", "node": seed % 4 },
                { "at_ms": 3000, "do": "request" }]
        }));
        assert_eq!(broken(&*world), [""; 0], "{seed}");
        assert!(guarantee(&*world, "progress").is_guaranteed(), "{seed}");
        assert_eq!(progress(&report(&*world))["status"], "holds", "{seed}");
    }
}

/// The entry that adds the server is the last message that it receives from the leader.
#[test]
fn an_added_server_starts_its_election_timer() {
    let report = report_of(&json!({
        "nodes": 2, "workload": { "requests": 0 }, "until_ms": 1000,
        "settings": { "voters": 1, "change": "single", "no_op": false }, "script": [
        { "do": "time-out", "node": 0 },
        { "at_ms": 10, "do": "request" },
        { "at_ms": 100, "do": "members", "members": [0, 1] },
        { "at_ms": 125, "do": "crash", "node": 0 }]
    }));
    assert_eq!(report["servers"][1]["state"]["role"], "candidate");
}

#[test]
fn progress_is_checked_against_the_current_members_or_says_why_not() {
    let shrinks = |crashed: [u16; 2]| {
        json!({ "until_ms": 9000, "workload": { "requests": 0 }, "script": [
            { "do": "time-out", "node": 0 },
            { "at_ms": 200, "do": "members", "members": [0, 1] },
            { "at_ms": 400, "do": "crash", "node": 4 },
            { "at_ms": 400, "do": "crash", "node": crashed[0] },
            { "at_ms": 400, "do": "crash", "node": crashed[1] },
            { "at_ms": 500, "do": "request" }] })
    };
    assert_eq!(progress(&report_of(&shrinks([2, 3])))["status"], "holds");
    let cut = json!({ "until_ms": 2000, "script": [{ "do": "cut", "from": 0, "to": 1 }] });
    let fixed = json!({ "until_ms": 2000, "settings": { "timeouts_ms": [500] } });
    for (fields, says) in [
        (shrinks([1, 2]), "than a quorum needs"),
        (cut, "still in effect"),
        (fixed, "No time bound"),
        (json!({ "until_ms": 300 }), "the run ends before"),
    ] {
        let report = report_of(&fields);
        let reason = progress(&report)["reason"].as_str().unwrap_or_default();
        assert!(reason.contains(says), "{fields}: {reason}");
    }
}

#[test]
fn a_fixed_quorum_guarantees_nothing_in_a_grown_cluster() {
    let world = run(
        &json!({ "quorum": 2, "until_ms": 2000, "settings": { "voters": 3 },
        "script": [{ "at_ms": 1500, "do": "members", "members": [0, 1, 2, 3, 4] }] }),
    );
    assert!(!guarantee(&*world, "election-safety").is_guaranteed());
}

#[test]
fn a_second_vote_is_noticed_after_an_initial_one() {
    let world = run(&json!({ "nodes": 3, "until_ms": 100,
        "settings": { "terms": [0, 1, 1], "votes": [-1, 2, 2] }, "script": [
        { "at_ms": 1, "do": "restart", "node": 1, "keeps": "no-vote" },
        { "at_ms": 2, "do": "time-out", "node": 0 }] }));
    assert_eq!(broken(&*world), ["one-vote"]);
}

#[test]
fn actions_at_time_zero_work_as_they_do_later() {
    let at = |until: f64| {
        let script = json!([{ "do": "time-out", "node": 0 }, { "do": "request" }]);
        run(&json!({ "until_ms": until, "workload": { "requests": 0 }, "script": script }))
    };
    assert_eq!(metric(&*at(19.999), "leaders"), 0.0);
    let world = at(20.0);
    assert_eq!(report(&*world)["servers"][0]["state"]["role"], "leader");
    assert_eq!(sent(&*world, "request"), 1);
}

#[test]
fn logs_are_lists_of_terms_or_digits() {
    let fields =
        json!({ "nodes": 4, "until_ms": 1, "settings": { "logs": [[9, 10], 99, [9], []] } });
    let report = report_of(&fields);
    let logs: Value = (0..4).map(|server| terms(&report, server)).collect();
    assert_eq!(logs, json!([[9, 10], [9, 9], [9], []]));
    assert_eq!(report["servers"][3]["state"]["term"], 10);
    let read = scenario(&fields);
    assert_eq!(Scenario::from_value(&read.to_value()), Ok(read));
    let digits = report_of(&json!({ "until_ms": 1, "settings": { "logs": [11] } }));
    assert_eq!(terms(&digits, 0), json!([1, 1]));
    assert_eq!(digits["scenario"]["settings"]["logs"], json!([11]));
}

#[test]
fn impossible_lists_of_terms_are_refused() {
    for (logs, says) in [
        (json!([910]), "such as [9, 10]"),
        (json!([[10, 9]]), "never decrease"),
        (json!([[1], [0]]), "settings.logs[1][0]"),
        (json!([[70_000]]), "settings.logs[0][0]"),
        (json!([vec![1; 101]]), "at most 100"),
        (json!([[1, 12], [2, 12]]), "Log Matching"),
        (json!([[], [], [], [], [], []]), "6 entries for 5 servers"),
    ] {
        let document = json!({ "protocol": "raft", "settings": { "logs": logs } });
        let problem = Scenario::from_value(&document).unwrap_err().to_string();
        assert!(problem.contains(says), "{logs}: {problem}");
    }
}

#[test]
fn the_report_has_the_state_of_servers_and_clients() {
    let report = report_of(
        &json!({ "nodes": 2, "until_ms": 390, "workload": { "requests": 0 },
        "script": [{ "do": "time-out", "node": 0 }, { "at_ms": 100, "do": "request" }] }),
    );
    let leader = json!({
        "role": "leader", "term": 1, "voted_for": 0, "leader": 0, "commit_index": 2,
        "last_index": 2, "snapshot_index": 0, "members": [0, 1], "next_members": null,
        "log": [
            { "index": 1, "term": 1, "kind": "no-op", "command": null },
            { "index": 2, "term": 1, "kind": "command", "command": "c2#1" }],
        "values": { "x": 1 },
        "followers": [{ "node": 1, "next_index": 3, "match_index": 2 }]
    });
    assert_eq!(report["servers"][0]["state"], leader);
    let client = json!({ "leader": 0, "answered": 1, "pending": 0 });
    assert_eq!(report["clients"][0]["state"], client);
}

/// Server 0 leads two terms. The rejection of a first-term heartbeat, with a high RPC number,
/// arrives in the second.
#[test]
fn the_rejection_of_an_earlier_term_confirms_no_read() {
    let world = run(&json!({
        "nodes": 3, "clients": 2, "until_ms": 8000, "workload": { "requests": 0 },
        "settings": { "reads": "index" },
        "script": [
            { "do": "time-out", "node": 0 },
            { "at_ms": 5000, "until_ms": 5060, "do": "slow", "from": 0, "to": 1, "extra_ms": 600 },
            { "at_ms": 5100, "do": "restart", "node": 0 },
            { "at_ms": 5110, "do": "time-out", "node": 0 },
            { "at_ms": 5800, "do": "partition", "groups": [[0, 3], [1, 2, 4]] },
            { "at_ms": 5850, "do": "time-out", "node": 1 },
            { "at_ms": 5900, "do": "request", "client": 4, "read": false },
            { "at_ms": 7500, "do": "request", "client": 3, "read": true }]
    }));
    assert_eq!(broken(&*world), [""; 0]);
    let report = report(&*world);
    assert_eq!(report["servers"][0]["state"]["role"], "leader");
    assert_eq!(report["clients"][0]["state"]["pending"], 1);
    assert_eq!(report["clients"][1]["state"]["answered"], 1);
}

/// The CheckQuorum at 600 ms falls between the membership change and the added server's first
/// reply.
#[test]
fn check_quorum_gives_an_added_server_time_to_reply() {
    let report = report_of(&json!({
        "nodes": 2, "until_ms": 1000, "workload": { "requests": 0 },
        "settings": { "check_quorum": true, "voters": 1,
            "election_min_ms": 200, "election_max_ms": 400 },
        "script": [
            { "do": "time-out", "node": 0 },
            { "at_ms": 595, "do": "members", "members": [0, 1] }]
    }));
    let state = &report["servers"][0]["state"];
    assert_eq!(state["role"], "leader");
    assert_eq!(state["term"], 1);
    assert_eq!(state["members"], json!([0, 1]));
}

#[test]
fn the_first_read_index_read_of_a_term_appends_the_missing_no_op() {
    for nodes in [1, 3] {
        let read = |at| json!({ "at_ms": at, "do": "read" });
        let report = report_of(&json!({
            "nodes": nodes, "workload": { "requests": 0 }, "until_ms": 30_000,
            "settings": { "reads": "index", "no_op": false }, "script": [read(2000), read(3000)]
        }));
        assert_eq!(report["metrics"]["answered"], 2);
        assert_eq!(progress(&report)["status"], "holds");
        assert_eq!(terms(&report, 0), json!([1]));
    }
}
