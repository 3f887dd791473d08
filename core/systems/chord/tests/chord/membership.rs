//! Tests which node a joining node contacts, rings that are smaller than the proof requires, and
//! voluntary departures.

use super::maintenance::pointers;
use super::*;
use quorumscope_engine::analysis::no_effect;
use quorumscope_testkit::assertions::{metric, sent};

/// Runs a ring to its end, without random lookups and with messages that take 10 ms.
fn ring(ids: &[u64], settings: &Value, script: &[Value]) -> Box<dyn World> {
    let document = json!({ "protocol": "chord", "nodes": ids.len(), "script": script,
        "latency": { "model": "constant", "ms": 10 }, "settings": { "ids": ids, "lookups": 0 } });
    run(&read(&with(document, &json!({ "settings": settings }))))
}

const SIX: &[u64] = &[5, 15, 25, 35, 45, 55];
const FOUR: &[u64] = &[10, 25, 40, 55];

#[test]
fn a_restarted_member_joins_although_the_first_node_is_down() {
    let script = [action(1000, "crash", 5), action(5000, "restart", 35)];
    let world = ring(SIX, &json!({}), &script);
    assert_eq!(pointers(&*world, 35), "25 [45,55] []");
    assert_eq!(verdict_letters(&*world), "HHN");
}

#[test]
fn a_join_passes_over_nodes_that_are_no_live_members_unless_one_is_named() {
    let is_member_after = |join| {
        let script = [action(0, "crash", 15), action(0, "leave", 35), join];
        let world = ring(
            SIX,
            &json!({ "outside": ["N5", "N25"], "successors": 3 }),
            &script,
        );
        state(&*world, 25)["member"] == true
    };
    let join = action(3000, "join", 25);
    assert!(is_member_after(join.clone()));
    assert!(!is_member_after(with(join, &json!({ "via": "N15" }))));
}

#[test]
fn a_ring_grows_from_one_member_without_guarantees() {
    let script = [action(100, "join", 30), action(3000, "join", 50)];
    let world = ring(
        &[10, 30, 50],
        &json!({ "outside": ["N30", "N50"] }),
        &script,
    );
    assert_eq!(
        [10, 30, 50].map(|id| pointers(&*world, id)),
        ["50 [30] []", "10 [50] []", "30 [10] []"]
    );
    assert_eq!(verdict_letters(&*world), "hhn");
}

/// Both successor lists name the ring's first member twice, so its crash empties them (Zave, TSE
/// 2017, figure 3).
#[test]
fn a_ring_that_began_with_one_member_breaks_on_one_crash() {
    let settings = json!({ "outside": ["N37", "N62"], "successors": 2, "stabilize_ms": 0 });
    let script = [
        action(0, "join", 37),
        action(0, "join", 62),
        action(100, "crash", 48),
    ];
    let world = ring(&[37, 48, 62], &settings, &script);
    assert_eq!(verdict_letters(&*world), "vnn");
    assert_eq!(
        witness(&*world, 0),
        "N37 has no live successor: it lists only N48, N48"
    );
}

#[test]
fn two_members_with_two_successors_list_themselves() {
    let world = ring(&[10, 30], &json!({ "successors": 2 }), &[]);
    assert_eq!(pointers(&*world, 10), "30 [30,10] []");
    assert_eq!(verdict_letters(&*world), "hhn");
}

#[test]
fn a_member_that_leaves_hands_its_key_over_and_one_that_crashes_loses_it() {
    for (name, keys, verdicts) in [("leave", "[20]", "hhn"), ("crash", "[]", "HHN")] {
        let world = ring(FOUR, &json!({ "keys": [20] }), &[action(100, name, 25)]);
        assert_eq!(pointers(&*world, 40), format!("10 [55,10] {keys}"));
        assert_eq!(pointers(&*world, 10), "55 [40,55] []");
        assert_eq!(metric(&*world, "keys_moved"), f64::from(name == "leave"));
        assert_eq!(verdict_letters(&*world), verdicts);
    }
}

#[test]
fn the_notices_of_a_departure_close_the_ring_unless_they_are_lost() {
    let settings = json!({ "keys": [20], "successors": 1, "stabilize_ms": 0 });
    let mut script = vec![action(100, "leave", 25), lookup(200, 10, 20)];
    let world = ring(FOUR, &settings, &script);
    assert_eq!(state(&*world, 10)["lookups"][0]["stored"], true);
    assert_eq!(sent(&*world, "leaving"), 2);
    assert_eq!(verdict_letters(&*world), "hnh");
    script[1] = json!({ "do": "cut", "kinds": ["leaving"] });
    let world = ring(FOUR, &settings, &script);
    assert_eq!(
        witness(&*world, 0),
        "N10 has no live successor: it lists only N25"
    );
}

#[test]
fn the_last_member_has_all_keys_and_returns_them_to_a_node_that_joins_again() {
    let settings = json!({ "keys": [5, 20, 30] });
    let mut script = vec![
        action(100, "leave", 25),
        action(200, "leave", 10),
        action(300, "leave", 55),
    ];
    assert_eq!(
        pointers(&*ring(FOUR, &settings, &script), 40),
        "40 [40,40] [5,20,30]"
    );
    script.push(action(400, "join", 25));
    assert_eq!(
        pointers(&*ring(FOUR, &settings, &script), 25),
        "40 [40,25] [5,20]"
    );
}

#[test]
fn a_node_that_is_no_member_cannot_leave_and_the_run_says_so() {
    let script = [100, 200].map(|ms| action(ms, "leave", 25));
    let warnings = no_effect::warnings(&*ring(FOUR, &json!({}), &script));
    assert_eq!(
        Vec::from_iter(warnings.iter().map(|warning| warning.0)),
        [1]
    );
}
