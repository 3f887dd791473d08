//! Tests mutual exclusion under crashes, restarts, duplicated messages and time limits.

use super::{acquire, action, outcome, play, scripted};
use quorumscope_testkit::assertions::{metric, sent};
use quorumscope_testkit::channels::with;
use quorumscope_testkit::{read, run};
use serde_json::json;

#[test]
fn only_a_lease_survives_the_crash_of_its_holder() {
    let script = [acquire(0, 0), acquire(1, 5), action("crash", 0, 30)];
    assert_eq!(outcome(&*play("lease", 4, &script)), "0@20 1@320 HHnH");
    assert_eq!(outcome(&*play("central", 4, &script)), "0@20 Hvnn");
    assert_eq!(outcome(&*play("ricart-agrawala", 4, &script)), "0@20 HvHn");
}

#[test]
fn a_restarted_holder_exits_at_once() {
    let script = [acquire(0, 0), acquire(1, 5), action("restart", 0, 30)];
    assert_eq!(outcome(&*play("central", 3, &script)), "0@20 1@50 Hhnn");
}

#[test]
fn a_restarted_server_keeps_its_lease_unless_it_loses_its_disk() {
    let script = [
        acquire(0, 0),
        acquire(1, 5),
        action("crash", 0, 30),
        action("restart", 3, 100),
    ];
    assert_eq!(outcome(&*play("lease", 4, &script)), "0@20 1@320 hhnH");
    let wipe = with(action("restart", 3, 25), &json!({ "keeps": "nothing" }));
    assert_eq!(
        outcome(&*play("lease", 4, &[acquire(0, 0), wipe, acquire(1, 30)])),
        "0@20 1@50 vhnH"
    );
}

#[test]
fn an_old_release_does_not_free_the_next_lease() {
    let slow = with(acquire(0, 0), &json!({ "hold_ms": 310 }));
    let world = play("lease", 5, &[slow, acquire(1, 5), acquire(2, 6)]);
    assert_eq!(outcome(&*world), "0@20 1@320 2@390 vHnH");
}

#[test]
fn a_lost_token_is_not_regenerated() {
    let script = [
        action("crash", 1, 5),
        action("restart", 0, 50),
        acquire(0, 60),
    ];
    assert_eq!(outcome(&*play("token-ring", 3, &script)), "Hvnn");
}

#[test]
fn a_duplicated_token_admits_two_nodes_but_does_not_multiply() {
    let duplicate = json!({ "do": "duplicate", "per_mille": 1000 });
    let world = play("token-ring", 3, &[duplicate, acquire(1, 0), acquire(2, 0)]);
    assert_eq!(metric(&*world, "most_inside"), 2.0);
    assert!(sent(&*world, "token") <= 202);
}

#[test]
fn a_time_limit_does_not_violate_progress() {
    let document = scripted("central", 3, &[acquire(0, 0), acquire(1, 5)]);
    let world = run(&read(&with(document, &json!({ "until_ms": 50 }))));
    assert_eq!(outcome(&*world), "0@20 HNnn");
    assert_eq!(metric(&*world, "waiting"), 1.0);
}
