//! Tests how pBFT's explanations describe read-only requests, lies, null requests and censorship.

use super::{assert_in_order, linked, reason, scenario, steps, told};
use quorumscope_engine::scenario::Scenario;

/// Returns a scenario with a latency of 40 ms, these further fields, and only the requests of its
/// script.
fn scripted(fields: &str, script: &[&str]) -> Scenario {
    let script = script.join(", ");
    scenario(&format!(
        "{{ latency: 40, workload: {{ requests: 0 }}, {fields}, script: [{script}] }}"
    ))
}

const READ_ONLY: &str = "clients: 2, settings: { read_only: true }";

#[test]
fn a_read_that_overlaps_a_write_is_told_with_its_differing_replies() {
    let run = scripted(
        READ_ONLY,
        &[
            "{ do: write, value: 1, client: 4 }",
            "{ at_ms: 500, do: write, value: 2, client: 4 }",
            "{ at_ms: 600, until_ms: 700, do: slow, extra_ms: 60, from: 5, to: 2 }",
            "{ at_ms: 600, until_ms: 700, do: slow, extra_ms: 60, from: 5, to: 3 }",
            "{ at_ms: 600, do: read, client: 5 }",
        ],
    );
    let split = "client 5 got 2 replies with x = 1 and 2 with x = 2";
    assert_in_order(&reason(&run), &[split, "needs 3 equal replies", "ordered"]);
    let account = told(&run);
    assert_in_order(
        &account,
        &[
            "600 ms: Client 5 sends get x to all replicas as a read-only request",
            "740 ms: The replies differ",
            "1600 ms: Timeout. Client 5 sends get x again",
            "All 3 requests were answered.",
        ],
    );
    assert!(!account.contains("no reply"), "{account}");
}

#[test]
fn a_read_that_a_traitor_splits_is_told_with_that_traitor() {
    let run = scripted(
        READ_ONLY,
        &[
            "{ do: corrupt, node: 0, behaviour: corrupt-reply, result: old-value }",
            "{ do: write, value: A, client: 4 }",
            "{ at_ms: 450, until_ms: 900, do: omit, node: 3, direction: receive }",
            "{ at_ms: 500, do: write, value: B, client: 4 }",
            "{ at_ms: 900, until_ms: 1100, do: slow, extra_ms: 100, from: 1, to: 5 }",
            "{ at_ms: 900, until_ms: 1100, do: slow, extra_ms: 100, from: 2, to: 5 }",
            "{ at_ms: 1000, do: read, client: 5 }",
        ],
    );
    let split = "2 replies with x = A and 2 with x = B";
    assert_in_order(
        &reason(&run),
        &["Replica 0 was a traitor", split, "ordered"],
    );
    assert_in_order(&told(&run), &["read-only request", "differ", "Timeout"]);
}

#[test]
fn a_quorum_of_replies_is_explained_by_the_last_write() {
    let script = [
        "{ do: write, value: 7 }",
        "{ at_ms: 400, do: dictate, from: 2, to: 4, kinds: [reply], choice: false-result }",
        "{ at_ms: 500, do: read }",
    ];
    let read_only = reason(&scripted("settings: { read_only: true }", &script));
    assert_in_order(&read_only, &["3 equal replies", "the last write"]);
    assert!(!read_only.contains("at least one"), "{read_only}");
    let account = told(&scripted("settings: { read_only: true }", &script));
    assert_in_order(&account, &["result of get x: it has 3 matching replies"]);
    let ordered = reason(&scripted("n: 4", &script));
    assert_in_order(&ordered, &["from 2 replicas", "at least one"]);
}

#[test]
fn all_liars_are_named_and_counted_against_the_bound() {
    let liars = [1, 2, 3].map(|node| {
        format!("{{ do: corrupt, node: {node}, behaviour: corrupt-reply, result: old-value }}")
    });
    let delays = [0, 4, 5, 6]
        .map(|node| format!("{{ at_ms: 1900, do: slow, extra_ms: 50, from: {node}, to: 7 }}"));
    let mut script = Vec::from_iter(liars.iter().chain(&delays).map(String::as_str));
    script.extend([
        "{ do: write, value: A }",
        "{ at_ms: 1000, do: write, value: B }",
        "{ at_ms: 2000, do: read }",
    ]);
    assert_in_order(
        &told(&scripted("n: 7", &script)),
        &[
            "Replicas 1, 2 and 3 are traitors",
            "7 replicas tolerate only 2 traitors, but 3 lie",
        ],
    );
}

#[test]
fn a_false_view_change_is_planned_first_and_ignored_later() {
    let run = scripted(
        "n: 7",
        &[
            "{ do: write, value: A }",
            "{ at_ms: 100, do: crash, node: 0 }",
            "{ do: dictate, from: 6, to: 1, kinds: [view-change], choice: false-prepared }",
            "{ at_ms: 500, do: write, value: B }",
            "{ at_ms: 4000, do: read }",
        ],
    );
    assert_in_order(
        &told(&run),
        &[
            "0 ms: Replica 6 is Byzantine, and will send",
            "crashes",
            "2080 ms: Replica 1 ignores the VIEW-CHANGE of replica 6",
        ],
    );
}

#[test]
fn a_gap_gets_a_null_request_and_its_request_a_later_number() {
    let run = scripted(
        "clients: 2",
        &[
            "{ do: omit, node: 0, until_ms: 50, kinds: [pre-prepare] }",
            "{ do: write, value: A, client: 4 }",
            "{ at_ms: 20, do: write, value: B, client: 5 }",
            "{ at_ms: 130, do: crash, node: 0 }",
            "{ at_ms: 4000, do: read, client: 4 }",
        ],
    );
    assert_in_order(
        &told(&run),
        &[
            "takes over",
            "reports sequence number 1 as prepared, so it gets a null request",
            "Number 2 keeps the prepared put x = B",
            "proposed put x = A at sequence number 1. It is now executed at sequence number 3",
        ],
    );
    let plain = told(&linked("?preset=silent-primary"));
    assert!(!plain.contains("null request"), "{plain}");
}

#[test]
fn censorship_is_the_point_of_its_attack() {
    for (query, client) in [
        ("?attack=ignored-client", 4),
        ("?attack=ignored-client&n=7&f=2", 7),
    ] {
        let point = steps(&linked(query)).pop().unwrap().sentence;
        let ignores = format!("The primary ignores client {client}");
        assert_in_order(&point, &[&ignores, "view change"]);
    }
}
