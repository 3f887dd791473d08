//! An outage and a needless change of leader count the votes that were available, a traitor's too.

use super::evidence::{at, check};
use quorumscope_core::analysis::comparable::family;
use quorumscope_core::systems;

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
    let said = "From 500 ms to 3 s there was no quorum of 3: at worst, 2 of 4";
    check(VOTING_TRAITOR, &script, "recovered", said, &[]);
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
        let said = "From 1 s to 5 s there was no quorum of 3: at worst, 0 of 4";
        check(
            &format!("?protocol={system}"),
            &script,
            "recovered",
            said,
            &[],
        );
    }
}

#[test]
fn traitors_that_vote_are_not_blamed_for_short_timeouts() {
    for f in 0..=2 {
        let query = format!("?n=4&latency=300&f={f}&attack=replay");
        check(&query, &[], "timeout-too-short", "was replaced", &[]);
    }
}
