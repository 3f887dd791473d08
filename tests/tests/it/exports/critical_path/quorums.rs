//! An example for each condition that decides which messages form a quorum.

use super::{assert_passes, run};
use quorumscope_tests::channels::{preset, recorded};
use serde_json::json;

#[test]
fn a_backup_counts_its_own_vote_and_the_proposal_stands_for_the_primary() {
    let expected = [
        "network 20 request 4>0",
        "network 20 pre-prepare 0>1",
        "network 20 prepare 1>3 heard [1] not [2]",
        "network 20 commit 3>1 heard [2, 3] not [0]",
        "network 20 reply 1>4 heard [0, 1] not [2, 3]",
    ];
    assert_passes(&*recorded(&preset("one-batch")), "c4#1", &expected);
}

#[test]
fn a_single_reply_is_no_quorum() {
    let expected = [
        "timer 1000 retry 2>2",
        "network 10 request 2>1",
        "network 10 reply 1>2",
    ];
    assert_passes(
        &*recorded(&preset("removed-leader-still-needed")),
        "c2#1",
        &expected,
    );
}

#[test]
fn a_redirect_is_no_vote() {
    let expected = [
        "network 20 elsewhere 2>5",
        "network 20 request 5>3",
        "network 20 append 3>1",
    ];
    assert_passes(&*recorded(&preset("a-little-chance")), "c5#1", &expected);
}

#[test]
fn an_acknowledgement_of_nothing_is_no_vote() {
    let expected = [
        "network 176.975 appended 2>1",
        "network 249.977 append 1>2",
        "network 248.805 appended 2>1 heard [2, 3] not [0, 4]",
    ];
    assert_passes(&*recorded(&preset("too-impatient")), "c5#1", &expected);
}

#[test]
fn view_changes_are_votes() {
    let expected = [
        "network 10 view-change 3>1 heard [2, 3] not [0]",
        "network 10 pre-prepare 1>3",
        "network 10 prepare 3>2 heard [3] not [0]",
    ];
    assert_passes(&*recorded(&preset("hidden-certificate")), "c4#2", &expected);
}

#[test]
fn state_transfer_is_no_vote() {
    let document = json!({ "protocol": "pbft", "latency": { "model": "constant", "ms": 250 },
        "clients": 3, "workload": { "requests": 3 },
        "script": [{ "do": "request", "at_ms": 5 }, { "do": "crash", "node": 0 }] });
    let expected = [
        "timer 3000 retry 4>4",
        "network 250 request 4>1",
        "queue 250 turn 1>1",
        "network 250 state-reply 1>3",
        "network 250 reply 3>4 heard [1, 3] not [0, 2]",
    ];
    assert_passes(&*run(&document), "c4#1", &expected);
}

#[test]
fn a_proposal_does_not_acknowledge_the_vote_before_it() {
    let expected = [
        "network 10 proposal 0>2",
        "network 10 vote 2>0 heard [1, 2] not [3]",
        "network 10 proposal 0>1",
    ];
    assert_passes(&*recorded(&preset("hotstuff-fork")), "c4#1", &expected);
}

#[test]
fn a_new_view_message_is_no_acknowledgement() {
    let document = json!({ "protocol": "hotstuff", "clients": 3,
        "workload": { "requests": 3 },
        "script": [{ "do": "isolate", "node": 0, "until_ms": 700 }], "nodes": 2 });
    let expected = ["network 10 new-view 0>1"];
    assert_passes(&*run(&document), "c2#1", &expected);
}

#[test]
fn one_vote_completes_a_quorum_with_that_of_its_collector() {
    let world = run(&json!({ "protocol": "hotstuff", "nodes": 2 }));
    let expected = [
        "network 10 request 2>0",
        "network 10 proposal 0>1",
        "network 10 vote 1>0 heard [1] not []",
    ];
    assert_passes(&*world, "c2#1", &expected);
}

#[test]
fn a_multicast_is_no_acknowledgement() {
    let document = json!({ "protocol": "hotstuff", "clients": 3,
        "workload": { "requests": 3 }, "script": [{ "do": "request", "at_ms": 5 }], "nodes": 2 });
    let expected = ["network 10 vote 1>0 heard [1] not []"];
    assert_passes(&*run(&document), "c2#4", &expected);
}

#[test]
fn only_the_proposer_collects_acknowledgements_and_only_of_one_view() {
    let expected = [
        "network 10 vote 2>0 heard [1, 2] not [3]",
        "network 10 proposal 0>1",
        "network 10 reply 1>4 heard [0, 1] not [2, 3]",
    ];
    assert_passes(&*recorded(&preset("hotstuff-fork")), "c4#1", &expected);
}

#[test]
fn a_vote_for_a_value_is_no_acknowledgement() {
    let expected = [
        "network 59.079 request 3>0",
        "network 57.84 pre-prepare 0>2",
        "network 23.231 prepare 2>0",
        "network 24.135 commit 0>2 heard [0] not [1]",
        "network 20.487 reply 2>3",
    ];
    assert_passes(&*recorded(&preset("three-replicas")), "c3#1", &expected);
}

#[test]
fn an_acknowledgement_counts_only_if_it_covers_the_slot() {
    let expected = [
        "network 30 request 4>0",
        "network 30 append 0>2",
        "network 30 appended 2>0 heard [1, 2] not [3]",
        "network 30 reply 0>4",
    ];
    assert_passes(
        &*recorded(&preset("same-liar-raft-and-pbft")),
        "c4#1",
        &expected,
    );
}

#[test]
fn a_write_counts_acknowledgements_of_earlier_rounds() {
    let expected = [
        "network 43.58 request 5>4",
        "timer 150 heartbeat 4>4",
        "network 58.742 append 4>1",
        "network 37.408 appended 1>4 heard [1, 2] not [0, 3]",
        "network 49.628 reply 4>5",
    ];
    assert_passes(
        &*recorded(&preset("every-fifth-is-lost")),
        "c5#9",
        &expected,
    );
}

#[test]
fn a_read_counts_only_acknowledgements_of_its_round() {
    let expected = [
        "network 31.998 request 6>0",
        "network 37.929 heartbeat 0>4",
        "network 36.159 appended 4>0 heard [2, 4] not [1, 3]",
        "network 28.982 reply 0>6",
    ];
    assert_passes(&*recorded(&preset("do-i-still-lead")), "c6#1", &expected);
}

#[test]
fn one_acknowledgement_is_a_quorum_among_three() {
    let expected = [
        "timer 200 retry 4>4",
        "network 10 request 4>1",
        "network 10 append 1>2",
        "network 10 appended 2>1 heard [2] not [0]",
        "network 10 reply 1>4",
    ];
    assert_passes(&*recorded(&preset("a-vote-forgotten")), "c4#1", &expected);
}

#[test]
fn timeouts_match_by_their_view_alone() {
    let document = json!({ "protocol": "hotstuff", "workload": { "requests": 3 },
        "script": [{ "do": "crash", "node": 1, "at_ms": 15 }, { "do": "restart", "node": 1, "at_ms": 300 }] });
    let expected = [
        "network 10 timeout 1>3 heard [0, 1] not [2]",
        "network 10 new-view 3>1 heard [2, 3] not [0]",
        "network 10 proposal 1>2",
    ];
    assert_passes(&*run(&document), "c4#2", &expected);
}

#[test]
fn heartbeats_of_different_terms_are_no_quorum() {
    let expected = [
        "timer 1000 retry 6>6",
        "network 52.854 request 6>1",
        "network 25.477 heartbeat 1>2",
        "network 30.329 appended 2>1 heard [0, 2] not [3, 4]",
        "network 24.87 reply 1>6",
    ];
    assert_passes(&*recorded(&preset("do-i-still-lead")), "c6#2", &expected);
}

#[test]
fn a_client_counts_replies_from_any_view_and_any_replica() {
    let document = json!({ "protocol": "pbft", "latency": { "model": "constant", "ms": 250 },
        "workload": { "requests": 3 } });
    let expected = [
        "network 250 state-request 2>3",
        "network 250 state-reply 3>2",
        "network 250 reply 2>4 heard [2, 3] not [0, 1]",
    ];
    assert_passes(&*run(&document), "c4#3", &expected);
}

#[test]
fn a_client_counts_only_matching_replies() {
    let expected = [
        "network 10 prevote 3>2 heard [1, 3] not [0]",
        "network 10 precommit 2>1 heard [2, 3] not [0]",
        "network 10 reply 1>4 heard [1, 2] not [0, 3]",
    ];
    assert_passes(&*recorded(&preset("tendermint-amnesia")), "c4#1", &expected);
}

#[test]
fn a_proposer_that_votes_is_counted() {
    let expected = [
        "network 10 request 4>0",
        "network 10 proposal 0>2",
        "network 10 prevote 2>1 heard [0, 2] not [3]",
        "network 10 precommit 1>0 heard [1, 2] not [3]",
        "network 10 reply 0>4 heard [0, 1] not [2, 3]",
    ];
    assert_passes(&*recorded(&preset("tendermint-fork")), "c4#1", &expected);
}

#[test]
fn a_fan_out_is_followed_through_nested_calls() {
    let document = json!({ "protocol": "service", "cast": { "providers": 1, "servers": 2 },
        "settings": { "policy": "fan-out" } });
    let expected = [
        "network 10 returned 3>2",
        "network 10 result 2>0 heard [1, 2] not []",
        "network 10 answer 0>4",
    ];
    assert_passes(&*run(&document), "c4#1", &expected);
}

#[test]
fn a_pipeline_of_a_job_is_no_quorum() {
    let expected = [
        "network 40 block 2>3",
        "queue 10 store 3>3",
        "processing 10 store 3>3",
    ];
    assert_passes(&*recorded(&preset("deer-bear-river")), "c4#1", &expected);
}

#[test]
fn a_retry_at_another_node_is_one_timeout_and_no_quorum() {
    let expected = [
        "timer 1000 deadline 9>9",
        "network 73 get 9>1",
        "network 73 object 1>9",
    ];
    assert_passes(&*recorded(&preset("tokyo-goes-dark")), "c9#294", &expected);
}

#[test]
fn a_question_to_one_node_is_no_quorum() {
    let expected = [
        "network 1 request 5>0",
        "network 1 dispatch 0>1",
        "processing 16 work 1>1",
        "network 1 result 1>0",
        "network 1 answer 0>5",
    ];
    assert_passes(&*recorded(&preset("four-are-best")), "c5#1", &expected);
}

#[test]
fn replies_to_another_request_do_not_count() {
    let document = json!({ "protocol": "store", "seed": 1,
        "latency": { "model": "uniform", "min_ms": 5, "max_ms": 50 },
        "script": [{ "do": "request", "at_ms": 5 }] });
    let expected = [
        "network 37.077 read 3>2",
        "network 5.548 value 2>3 heard [1, 2] not [0]",
        "network 46.775 write 3>2",
        "network 8.472 ack 2>3 heard [0, 2] not [1]",
    ];
    assert_passes(&*run(&document), "c3#2", &expected);
}

#[test]
fn replies_to_an_earlier_question_do_not_count() {
    let expected = [
        "network 25.86 write 3>0",
        "network 58.48 append 0>1",
        "network 21.833 appended 1>0 heard [1] not [2]",
        "network 21.612 ack 0>3",
    ];
    assert_passes(
        &*recorded(&preset("outlives-the-primary")),
        "c3#3",
        &expected,
    );
}
