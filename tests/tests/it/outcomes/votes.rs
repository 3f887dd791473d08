//! Tests that the reason for an outage or a needless change of leader counts all votes that were
//! available, including a traitor's.

use super::evidence::{at, check};
use quorumscope_engine::declarations::comparable::family;
use quorumscope_systems as systems;
use serde_json::json;

/// Replica 3 lies to clients, and votes as a correct one does.
const VOTING_TRAITOR: &str = "?n=4&f=1&attack=corrupt-reply";

#[test]
fn a_traitor_that_votes_prevents_an_outage() {
    let script = [at(500, "crash", 0), at(2000, "restart", 0)];
    check(VOTING_TRAITOR, &script, "tolerated", "", &["no quorum"]);
    check(
        "?n=4&f=1&attack=silent",
        &script,
        "recovered",
        "2 of 4",
        &[],
    );
}

#[test]
fn an_outage_ends_when_a_traitor_can_complete_the_quorum() {
    let script = [
        at(100, "crash", 1),
        at(500, "crash", 2),
        at(3000, "restart", 2),
    ];
    let said = ["no quorum from 500 ms to 3 s.", "At worst, only 2 of 4"];
    for part in said {
        check(VOTING_TRAITOR, &script, "recovered", part, &[]);
    }
}

#[test]
fn an_outage_is_told_by_its_worst_instant() {
    let outage = |node: u64| {
        [
            at(1000 + node / 2 * 200, "crash", node),
            at(5000, "restart", node),
        ]
    };
    let script = Vec::from_iter((0..4).flat_map(outage));
    for system in family(systems::first().name) {
        let query = format!("?protocol={system}");
        for said in ["no quorum from 1 s to 5 s.", "At worst, only 0 of 4"] {
            check(&query, &script, "recovered", said, &[]);
        }
    }
}

#[test]
fn traitors_that_vote_are_not_blamed_for_short_timeouts() {
    for f in 0..=2 {
        let query = format!("?n=4&latency=300&f={f}&attack=replay");
        check(&query, &[], "timeout-too-short", "was replaced", &[]);
    }
}

#[test]
fn work_that_waits_for_a_voting_traitor_does_not_lack_a_quorum() {
    let said = "a quorum of 3 needs a traitor's vote";
    let query = "?protocol=tendermint&f=2&attack=reject-blocks";
    check(query, &[], "stuck", said, &[]);
    let query = format!("{VOTING_TRAITOR}&until_ms=1000");
    check(&query, &[at(500, "crash", 0)], "out-of-time", said, &[]);
}

#[test]
fn a_short_outage_is_not_told_with_the_delay_of_a_view_change() {
    let split = |end: u64| {
        [json!({ "at_ms": 50, "until_ms": end, "do": "partition", "groups": [[0, 1], [2, 3]] })]
    };
    check("?n=4", &split(150), "recovered", "", &["slowest request"]);
    check("?n=4", &split(5000), "recovered", "slowest request", &[]);
}

#[test]
fn a_count_of_traitors_is_explained_by_the_one_that_was_idle() {
    let idle = json!({ "do": "corrupt", "node": 2, "behaviour": "equivocate" });
    let query = "?n=4&f=1&attack=replay";
    let script = [idle];
    for said in ["2 traitors could", "Replica 2 was set up as a traitor"] {
        check(query, &script, "unguaranteed", said, &[]);
    }
}
