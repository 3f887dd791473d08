//! Tests that a reason describes the mechanism, with the right nodes, causes and units.

use super::evidence::{at, check};
use quorumscope_engine::fault;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::{self, story};
use quorumscope_export::link;
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

fn slow(at_ms: u64, node: u16, extra_ms: u64) -> Value {
    json!({ "at_ms": at_ms, "do": "slow", "from": node, "extra_ms": extra_ms })
}

fn reason(document: &Value) -> String {
    outcome::explain_blocking(&*run(&read(document)))
        .expect("an outcome")
        .text()
}

/// Returns the sentences of all stories of a run.
fn told(scenario: &Scenario) -> String {
    let stories = finish(story::stories_of(scenario));
    let beats = stories.iter().flat_map(|story| &story.beats);
    Vec::from_iter(beats.map(|beat| beat.sentence.as_str())).join(" ")
}

fn returning_follower() -> Value {
    json!({ "protocol": "raft", "nodes": 3, "latency": { "model": "constant", "ms": 1 },
        "settings": { "election_min_ms": 1000, "election_max_ms": 2000, "check_quorum": true },
        "workload": { "requests": 30, "gap_ms": 400 },
        "script": [{ "at_ms": 6000, "until_ms": 11000, "do": "isolate", "node": "follower" }] })
}

#[test]
fn a_leader_takes_over_from_the_last_one() {
    let said = "The last to take over was replica 2";
    let query = "?n=7&f=2&attack=skipped-numbers";
    check(query, &[], "tolerated", said, &[]);
}

#[test]
fn a_view_change_is_told_beside_the_count_of_responses() {
    let said = "The last to take over was replica 3";
    let query = "?n=7&f=3&attack=equivocate&latency=15";
    check(query, &[], "unguaranteed", said, &[]);
    check("?attack=equivocate", &[], "tolerated", "took over", &[]);
}

#[test]
fn the_load_is_not_blamed_alone_if_less_of_it_fails_too() {
    let said =
        "A round trip can take 300 ms, but the setting “Health check interval” is only 200 ms.";
    let query = "?preset=scaling&latency=150";
    check(query, &[], "requests-failed", said, &[]);
}

#[test]
fn traitors_are_named_beside_the_latency_if_both_are_needed() {
    let query = "?n=7&f=3&attack=delay&latency=200";
    for said in ["traitor", "latency of"] {
        check(query, &[], "timeout-too-short", said, &[]);
    }
}

#[test]
fn a_cost_beyond_the_outage_is_told() {
    let mut slowdown = slow(3000, 1, 5000);
    slowdown["until_ms"] = 7000.into();
    let script = [at(400, "crash", 2), at(1100, "restart", 2), slowdown];
    let query = "?n=4&f=1&attack=silent&latency=100";
    check(
        query,
        &script,
        "recovered",
        "without the delay of messages from replica 1",
        &[],
    );
}

#[test]
fn a_slowdown_that_is_no_cause_is_no_part_of_the_round_trip() {
    let query = "?preset=availability&n=6&attempts=4&probe_ms=2000&latency=150";
    let script = [slow(7237, 1, 8000), at(26136, "crash", 3)];
    let said = "crashed and restarted at random";
    check(query, &script, "requests-failed", said, &["round trip"]);
}

#[test]
fn requests_that_still_wait_are_counted_beside_the_failed() {
    let query = "?preset=scaling&rate_per_s=8&n=2";
    let script = [at(1000, "crash", 0)];
    check(
        query,
        &script,
        "requests-failed",
        "19 requests were still open",
        &[],
    );
}

#[test]
fn phase_king_counts_phases() {
    let query = "?preset=a-king-too-few";
    check(query, &[], "violated", "at least 2 phases", &[]);
}

#[test]
fn a_stale_read_says_what_it_read() {
    let scenario = link::open("?preset=caching&n=1&reads_per_mille=900");
    let says = reason(&scenario.unwrap().0.to_value());
    assert!(says.contains("read the initial value with get x"), "{says}");
}

#[test]
fn a_job_that_survives_a_crash_tells_its_cost() {
    let script = [at(1500, "crash", 2)];
    for said in ["DataNode 2 crashed at 1.5 s.", "The job took"] {
        check("?preset=parallelism&n=4", &script, "tolerated", said, &[]);
    }
}

#[test]
fn an_ending_says_how_the_system_coped_with_a_fault() {
    for (query, said) in [
        ("?preset=worker-blinks", "the NameNode scheduled it again."),
        ("?preset=tokyo-goes-dark", "it tried another server."),
        ("?preset=chord-failures", "looked for another route."),
    ] {
        check(query, &[], "tolerated", said, &[]);
    }
}

#[test]
fn a_lone_attack_is_explained_by_the_fault_that_occurred() {
    for (fault, said) in [
        (at(413, "pause", 0), "a pause or a wrong clock can keep"),
        (at(443, "crash", 1), "A crash can make a general miss"),
    ] {
        check("?protocol=armies", &[fault], "violated", said, &["is lost"]);
    }
}

#[test]
fn a_restarted_proposer_is_said_not_to_try_again() {
    let script = [at(45, "crash", 3), at(112, "restart", 3)];
    let said = "does not try again after a restart";
    check("?protocol=paxos", &script, "stuck", said, &[]);
}

#[test]
fn a_setting_that_is_a_cause_is_named_in_plain_words() {
    let said = "The system had no load balancers.";
    check("?preset=pick-a-machine", &[], "requests-failed", said, &[]);
    let said = "The quorum size was 2.";
    check("?preset=votes-for-both", &[], "violated", said, &[]);
}

#[test]
fn a_finished_job_whose_output_is_not_read_says_so() {
    let query = "?preset=parallelism&n=3&replication=1";
    let script = [slow(1000, 1, 600), slow(1000, 2, 600)];
    for said in ["has not read its output", "A round trip can take 640 ms"] {
        check(query, &script, "stuck", said, &[]);
    }
}

#[test]
fn elections_that_never_end_are_told() {
    let query = "?preset=raft-failover&latency=120";
    check(query, &[], "timeout-too-short", "leader in term 130", &[]);
}

#[test]
fn faults_are_named_and_not_counted() {
    let crashes = [1, 2, 3].map(|node| at(200 * node - 100, "crash", node));
    let said =
        "Server 1 crashed at 100 ms. Server 2 crashed at 300 ms. Server 3 crashed at 500 ms.";
    check("?protocol=raft", &crashes, "no-quorum", said, &[]);
}

#[test]
fn a_fourth_fault_is_told_and_only_several_further_ones_are_counted() {
    let crashes = [1, 2, 3, 4, 5].map(|node| at(10 * node, "crash", node));
    let query = "?protocol=gossip&n=8";
    let fourth = "Node 4 crashed at 40 ms.";
    let count = "This summary leaves out 2 more faults.";
    check(query, &crashes[..4], "tolerated", fourth, &["leaves out"]);
    check(query, &crashes, "tolerated", count, &[fourth]);
}

#[test]
fn a_name_that_would_include_another_fault_is_not_used() {
    let loss = json!({ "do": "omit", "per_mille": 300, "node": 0 });
    let general_loss = json!({ "at_ms": 686, "until_ms": 1683, "do": "omit", "per_mille": 500 });
    let query = "?protocol=service&seed=1863";
    let script = [
        at(1188, "crash", 4),
        loss,
        general_loss,
        at(594, "crash", 3),
    ];
    let said = "Without the loss of messages from load balancer 0, only 10";
    check(query, &script, "requests-failed", said, &[]);
    // Here the later loss is to blame, and "the loss of messages" would also mean the earlier one.
    let slight = json!({ "do": "omit", "per_mille": 100, "node": 0 });
    let total = json!({ "at_ms": 1000, "do": "omit", "per_mille": 1000 });
    let said = "Without the fault at 1 s,";
    check(query, &[slight, total], "requests-failed", said, &[]);
}

#[test]
fn a_count_of_decisions_accounts_for_every_node() {
    let said = "2 of 3 participants committed, and the other one has not decided.";
    let script = [at(73, "crash", 3)];
    check("?protocol=commit&seed=797", &script, "tolerated", said, &[]);
    let said = "and the other one has not decided.";
    let script = [at(10, "crash", 0)];
    check("?protocol=vote&seed=324", &script, "tolerated", said, &[]);
}

#[test]
fn of_several_faults_the_costliest_is_named() {
    let script = [at(3500, "isolate", 4), slow(20_000, 0, 500)];
    let said =
        "Without the delay of messages from load balancer 0, only 4 requests would have failed.";
    let query = "?preset=availability&n=5";
    check(query, &script, "requests-failed", said, &[]);
}

#[test]
fn a_usurped_term_is_no_split_vote() {
    let scenario = link::open("?protocol=raft&n=3&seed=7&attack=usurp");
    let told = told(&scenario.unwrap().0);
    let said = "Server 2, a traitor, leads term 3 without an election.";
    assert!(told.contains(said) && !told.contains("Split"), "{told}");
}

#[test]
fn mixed_votes_are_not_unanimous() {
    for algorithm in ["king3", "king2"] {
        let says = |starts: &[u16]| {
            let settings = json!({ "algorithm": algorithm, "starts": starts });
            reason(&json!({ "protocol": "generals", "nodes": 5, "settings": settings }))
        };
        assert!(says(&[0, 1, 2, 3]).contains("king's value"), "{algorithm}");
        assert!(says(&[0, 1, 2, 3, 4]).contains("Every vote"), "{algorithm}");
    }
}

#[test]
fn the_reason_tells_the_term_that_deposes_a_working_leader() {
    let says = reason(&returning_follower());
    let said =
        "Server 1 reached term 5 while out of touch with server 0, which then had to step down";
    assert!(says.contains(said), "{says}");
}

#[test]
fn a_server_behind_one_failed_link_is_not_called_cut_off() {
    let cut = json!({ "at_ms": 2000, "do": "cut", "from": "leader", "to": "follower" });
    check(
        "?protocol=raft&n=3",
        &[cut],
        "tolerated",
        "out of touch with server 0",
        &["cut off"],
    );
}

#[test]
fn swim_has_no_heartbeats() {
    let pause = json!({ "at_ms": 2000, "until_ms": 4000, "do": "pause", "node": 0 });
    check(
        "?protocol=detector&n=3&mode=swim",
        &[pause],
        "violated",
        "ping or ack",
        &["heartbeat"],
    );
}

#[test]
fn a_fork_and_its_partition_come_before_a_general_disclaimer() {
    let split = [json!({ "at_ms": 1000, "do": "partition", "groups": [[0, 1, 2], [3, 4]] })];
    for said in ["different chains, of 12 and 10 blocks", "partition"] {
        check(
            "?protocol=nakamoto",
            &split,
            "unguaranteed",
            said,
            &["stale"],
        );
    }
}

#[test]
fn a_full_window_is_told_although_the_traitors_vote() {
    let query = "?n=7&f=3&latency=40&attack=lying-checkpoint";
    check(
        query,
        &[],
        "stuck",
        "end of their window",
        &["traitor's vote"],
    );
}

#[test]
fn the_story_tells_the_term_that_deposes_a_working_leader() {
    let told = told(&read(&returning_follower()));
    let said = "Server 0 steps down: server 1 has reached the higher term 5.";
    let (_, later) = told.split_once(said).expect(&told);
    assert!(later.contains("Server 0 starts an election"), "{told}");
}

#[test]
fn a_ring_without_lookups_counts_none() {
    let settings = json!({ "bits": 6, "ids": [10, 30], "lookups": 0 });
    let says = reason(&json!({ "protocol": "chord", "nodes": 2, "settings": settings }));
    assert_eq!(says, "2 of 2 live members have the right successor.");
}

#[test]
fn a_replica_that_reads_what_waited_behind_a_partition_has_not_caught_up() {
    let pause = json!({ "at_ms": 100, "until_ms": 3000, "do": "pause", "node": 3 });
    let partition = json!({ "at_ms": 2500, "do": "partition", "groups": [[0, 1, 2, 4], [3]] });
    for (script, is_back) in [(json!([pause]), true), (json!([pause, partition]), false)] {
        let scenario = read(&json!({ "workload": { "requests": 2 }, "script": script }));
        let world = run(&scenario);
        let done = [0, 3].map(|node| world.summary(NodeId(node)).done);
        assert!(done[0] > 0 && done[0] == done[1], "{done:?}");
        let said = told(&scenario);
        assert_eq!(said.contains("has caught up"), is_back, "{said}");
    }
}

#[test]
fn a_sentence_keeps_the_name_of_a_programs_message_as_typed() {
    let drop = json!({ "do": "tamper", "kinds": ["echo_ok"], "to": 0, "how": "drop" });
    let scenario = read(&json!({ "protocol": "own", "script": [drop] }));
    let said = fault::brief(&scenario.script[0], &scenario, false, None);
    assert!(said.starts_with("“echo_ok” to "), "{said}");
}
