//! Tests scripted requests: those of the server itself, and those with given arrival times.

use super::{acquire, action, outcome, play, scripted, state};
use quorumscope_mutex::SYSTEM;
use quorumscope_testkit::assertions::sent;
use quorumscope_testkit::channels::{rejected_field, with};
use serde_json::{Value, json};

fn arriving(node: u16, ms: &Value) -> Value {
    with(acquire(node, 0), &json!({ "arrives_ms": ms }))
}

#[test]
fn the_server_competes_for_its_lock_without_messages() {
    let world = play("central", 3, &[acquire(0, 0), acquire(2, 15)]);
    assert_eq!(outcome(&*world), "0@20 2@80 HHnn");
    assert_eq!(
        ["request", "grant", "release"].map(|kind| sent(&*world, kind)),
        [1; 3]
    );
    let world = play("central", 3, &[acquire(0, 0), acquire(2, 5)]);
    assert_eq!(outcome(&*world), "0@65 2@5 HHnn");
}

#[test]
fn the_servers_own_lease_expires_and_is_fenced_like_any_other() {
    let paused = with(acquire(3, 0), &json!({ "hold_ms": 500 }));
    let world = play("lease", 4, &[paused, acquire(0, 0), acquire(1, 600)]);
    assert_eq!(outcome(&*world), "0@310 1@620 3@0 vHnH");
    let storage = state(&*world, 2);
    assert_eq!(
        [&storage["accepted"], &storage["rejected"]],
        [&json!([2, 3]), &json!([1])]
    );
}

#[test]
fn a_server_that_restarts_while_inside_still_ends_the_next_lease() {
    let script = [
        with(acquire(3, 0), &json!({ "hold_ms": 500 })),
        acquire(0, 0),
        action("crash", 0, 320),
        action("restart", 3, 330),
        acquire(1, 400),
    ];
    let world = play("lease", 4, &script);
    assert_eq!(state(&*world, 1)["entered_ms"], json!([610]));
}

#[test]
fn a_request_arrives_when_the_script_says() {
    let world = play("central", 3, &[arriving(0, &json!(40)), acquire(1, 5)]);
    assert_eq!(outcome(&*world), "0@95 1@25 HHnn");
    for (algorithm, nodes, times, expected) in [
        ("ricart-agrawala", 3, json!(30), "0@40 HHHn"),
        ("lamport", 3, json!([30, 70]), "0@80 HHHn"),
        // The voters of node 0 are nodes 1, 2, 3 and 6.
        ("maekawa", 9, json!([5, 5, 5, 90]), "0@100 HHnn"),
    ] {
        let world = play(algorithm, nodes, &[arriving(0, &times)]);
        assert_eq!(outcome(&*world), expected, "{algorithm}");
    }
}

#[test]
fn arrival_times_must_fit_the_recipients() {
    for (algorithm, node, times) in [
        ("token-ring", 0, json!(30)),
        ("central", 3, json!(30)),
        ("central", 0, json!([30, 40, 50])),
        ("lamport", 0, json!([30, 40])),
        ("maekawa", 0, json!([30, 40, 50])),
    ] {
        let document = scripted(algorithm, 4, &[arriving(node, &times)]);
        assert_eq!(
            rejected_field(&document),
            "script[0].arrives_ms",
            "{algorithm}"
        );
    }
}

#[test]
fn the_closed_forms_leave_out_these_requests() {
    for (request, expected) in [
        (acquire(2, 0), [None, None]),
        (arriving(0, &json!(40)), [Some(3.0), None]),
    ] {
        let world = play("central", 3, &[request]);
        let predicted = [0, 1].map(|index| (SYSTEM.closed_forms[index].predict)(world.scenario()));
        assert_eq!(predicted, expected);
    }
}
