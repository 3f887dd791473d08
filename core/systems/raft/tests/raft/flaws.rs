//! Tests that each deliberate bug of Raft violates a property, in a schedule of events made for
//! that bug.

use super::{scenario, with};
use quorumscope_engine::scenario::Scenario;
use quorumscope_raft::flaw;
use quorumscope_raft::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{assert_flaw_detected, run_flaw_cases};
use quorumscope_testkit::channels::preset;
use quorumscope_testkit::read;
use serde_json::{Value, json};

/// Returns a scenario with only scripted election timeouts, and without no-op entries.
fn scripted(fields: &Value) -> Scenario {
    let defaults = json!({ "workload": { "requests": 0 }, "until_ms": 3000, "settings": {
        "election_min_ms": 100_000, "election_max_ms": 100_000, "no_op": false } });
    scenario(&with(defaults, fields))
}

fn time_out(at: u64, node: u16) -> Value {
    json!({ "at_ms": at, "do": "time-out", "node": node })
}

fn cut(at: u64, from: u16, to: u16) -> Value {
    json!({ "at_ms": at, "do": "cut", "from": from, "to": to, "both": true })
}

fn slow(from: u16, to: u16, kind: &str, extra: u64) -> Value {
    json!({ "do": "slow", "from": from, "to": to, "kinds": [kind], "extra_ms": extra })
}

fn loses(from: u16, to: u16, kind: &str) -> Value {
    json!({ "do": "omit", "node": from, "peer": to, "kinds": [kind], "per_mille": 1000 })
}

/// Returns the scenario that demonstrates the bug `flaw` in Raft's documentation, with the bug
/// disabled.
fn documented(flaw: &str) -> Scenario {
    let page = include_str!("../../../../../docs/systems/raft.md");
    let blocks = page
        .split("```json")
        .filter_map(|part| part.split_once("```"));
    let mut documents = blocks.filter_map(|(text, _)| serde_json::from_str::<Value>(text).ok());
    let found = documents.find(|document| document["settings"]["broken"] == flaw);
    let correct = json!({ "settings": { "broken": "none" } });
    read(&with(found.expect("a documented scenario"), &correct))
}

fn a_late_append_entries_deletes_nothing(flaw: &'static str) {
    let scenario = documented(flaw);
    assert_flaw_detected(REMOVABLE, flaw, "state-machine-safety", &scenario);
}

fn a_new_leader_commits_an_entry_before_it_changes_the_members(flaw: &'static str) {
    let scenario = documented(flaw);
    assert_flaw_detected(REMOVABLE, flaw, "leader-completeness", &scenario);
}

fn an_entry_of_an_earlier_term_is_not_committed_by_counting(flaw: &'static str) {
    assert_flaw_detected(
        REMOVABLE,
        flaw,
        "leader-completeness",
        &preset("figure-8-overwritten"),
    );
}

fn a_leader_looks_past_entries_of_earlier_terms(flaw: &'static str) {
    // Server 0 crashes after its followers have the entry, and before they hear that it is committed.
    let fields = json!({ "nodes": 3, "until_ms": 60_000, "workload": { "requests": 0 }, "script": [
        time_out(1, 0), { "at_ms": 100, "do": "request" }, { "at_ms": 125, "do": "crash", "node": 0 }] });
    assert_flaw_detected(REMOVABLE, flaw, "progress", &scenario(&fields));
}

fn only_a_new_term_clears_a_vote(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "script": [
        time_out(100, 0), time_out(100, 1), slow(1, 2, "request-vote", 50)] });
    assert_flaw_detected(REMOVABLE, flaw, "one-vote", &scripted(&fields));
}

fn a_vote_counts_in_its_own_term(flaw: &'static str) {
    let late = json!({ "do": "slow", "from": 2, "to": 0, "kinds": ["vote"], "extra_ms": 200, "until_ms": 150 });
    let fields = json!({ "nodes": 3, "script": [
        { "do": "cut", "from": 1, "to": 0 }, late, time_out(100, 0), time_out(195, 1), time_out(200, 0)] });
    assert_flaw_detected(REMOVABLE, flaw, "election-safety", &scripted(&fields));
}

fn a_vote_counts_once(flaw: &'static str) {
    let twice = json!({ "do": "duplicate", "from": 2, "kinds": ["vote"], "within_ms": 5 });
    let fields = json!({ "script": [twice, time_out(100, 0), time_out(100, 1),
        slow(1, 2, "request-vote", 5), slow(0, 3, "request-vote", 5), slow(0, 4, "request-vote", 5)] });
    assert_flaw_detected(REMOVABLE, flaw, "election-safety", &scripted(&fields));
}

fn a_longer_log_may_be_less_up_to_date(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "settings": { "logs": [111], "no_op": true }, "script": [
        cut(0, 0, 1), { "do": "cut", "from": 0, "to": 2, "both": true, "until_ms": 300 },
        time_out(100, 1), time_out(310, 0), time_out(350, 0)] });
    assert_flaw_detected(REMOVABLE, flaw, "leader-completeness", &scripted(&fields));
}

fn a_shorter_log_may_be_more_up_to_date(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "until_ms": 100_000, "workload": { "requests": 1 },
        "settings": { "logs": [1111, 2] }, "script": [{ "do": "crash", "node": 2 }] });
    assert_flaw_detected(REMOVABLE, flaw, "progress", &scenario(&fields));
}

fn half_is_not_a_majority(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "script": [time_out(100, 0), cut(150, 0, 1), cut(150, 0, 2),
        { "at_ms": 200, "do": "request" }, time_out(300, 1)] });
    assert_flaw_detected(REMOVABLE, flaw, "leader-completeness", &scripted(&fields));
}

fn a_heartbeat_deletes_nothing(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "script": [time_out(100, 0), slow(1, 0, "appended", 300),
        { "at_ms": 500, "do": "request" }] });
    assert_flaw_detected(REMOVABLE, flaw, "committed-stays", &scripted(&fields));
}

fn a_conflict_truncates_all_later_entries(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "settings": { "logs": [1, 111, 1], "no_op": true },
        "script": [time_out(100, 0)] });
    assert_flaw_detected(REMOVABLE, flaw, "log-matching", &scripted(&fields));
}

fn a_follower_commits_what_it_was_sent(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "settings": { "logs": [1, 11, 1], "no_op": true },
        "script": [loses(0, 1, "append"), time_out(100, 0)] });
    assert_flaw_detected(REMOVABLE, flaw, "state-machine-safety", &scripted(&fields));
}

fn a_follower_reports_its_match_index(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "settings": { "logs": [1, 111, 1] }, "script": [
        loses(0, 1, "append"), time_out(100, 0), cut(125, 0, 2),
        { "at_ms": 200, "do": "request" }, time_out(600, 1), time_out(700, 1)] });
    assert_flaw_detected(REMOVABLE, flaw, "leader-completeness", &scripted(&fields));
}

fn a_leader_confirms_leadership_before_a_read(flaw: &'static str) {
    assert_flaw_detected(REMOVABLE, flaw, "linearizable", &preset("do-i-still-lead"));
}

fn a_snapshot_replaces_no_later_state(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "until_ms": 8000, "workload": { "requests": 60, "gap_ms": 20 },
        "settings": { "timeouts_ms": [400, 2000, 3000], "snapshot_every": 3 }, "script": [
            { "do": "duplicate", "kinds": ["install-snapshot"], "within_ms": 900 },
            { "at_ms": 900, "do": "crash", "node": 2 }, { "at_ms": 1800, "do": "restart", "node": 2 }] });
    assert_flaw_detected(REMOVABLE, flaw, "exactly-once", &scenario(&fields));
}

fn one_change_of_members_is_committed_before_the_next_begins(flaw: &'static str) {
    // Two single-server changes, each safe on its own (Ongaro, raft-dev, July 2015).
    let members = |at: u64, node: u16, members: &[u16]| json!({ "at_ms": at, "do": "members", "node": node, "members": members });
    let fields = json!({ "nodes": 5, "settings": { "voters": 4, "change": "single" }, "script": [
        time_out(100, 0), cut(190, 0, 1), cut(190, 0, 2),
        { "at_ms": 190, "do": "cut", "from": 0, "to": 3, "both": true, "until_ms": 500 },
        members(200, 0, &[0, 1, 2, 3, 4]),
        time_out(300, 1), { "at_ms": 390, "do": "cut", "from": 1, "to": 3, "both": true },
        members(400, 1, &[1, 2, 3]),
        time_out(520, 0), time_out(600, 0)] });
    assert_flaw_detected(REMOVABLE, flaw, "leader-completeness", &scripted(&fields));
}

fn a_command_that_is_in_the_log_twice_is_run_once(flaw: &'static str) {
    let fields = json!({ "nodes": 3, "settings": { "client_timeout_ms": 65, "no_op": true }, "script": [
        time_out(1, 0), { "at_ms": 100, "do": "request" },
        { "at_ms": 125, "do": "crash", "node": 0 }, time_out(140, 1)] });
    assert_flaw_detected(REMOVABLE, flaw, "exactly-once", &scripted(&fields));
}

#[test]
fn every_planted_bug_is_caught() {
    run_flaw_cases(
        flaw::ALL,
        &[
            (flaw::BEAT_TRUNCATES, a_late_append_entries_deletes_nothing),
            (
                flaw::CHANGES_AT_ONCE,
                a_new_leader_commits_an_entry_before_it_changes_the_members,
            ),
            (
                flaw::OLD_BY_COUNT,
                an_entry_of_an_earlier_term_is_not_committed_by_counting,
            ),
            (
                flaw::STOPS_AT_OLD,
                a_leader_looks_past_entries_of_earlier_terms,
            ),
            (flaw::CLEARS_VOTE, only_a_new_term_clears_a_vote),
            (flaw::STALE_VOTES, a_vote_counts_in_its_own_term),
            (flaw::COUNTS_TWICE, a_vote_counts_once),
            (flaw::LONGER_WINS, a_longer_log_may_be_less_up_to_date),
            (flaw::LENGTH_TOO, a_shorter_log_may_be_more_up_to_date),
            (flaw::HALF_IS_ENOUGH, half_is_not_a_majority),
            (flaw::BEAT_TRUNCATES, a_heartbeat_deletes_nothing),
            (flaw::LEAVES_TAIL, a_conflict_truncates_all_later_entries),
            (flaw::COMMITS_BEYOND, a_follower_commits_what_it_was_sent),
            (flaw::REPORTS_LENGTH, a_follower_reports_its_match_index),
            (
                flaw::READS_AT_ONCE,
                a_leader_confirms_leadership_before_a_read,
            ),
            (flaw::OLD_SNAPSHOT, a_snapshot_replaces_no_later_state),
            (
                flaw::CHANGES_EARLY,
                one_change_of_members_is_committed_before_the_next_begins,
            ),
            (
                flaw::RUNS_AGAIN,
                a_command_that_is_in_the_log_twice_is_run_once,
            ),
        ],
    );
}
