//! Tests ring maintenance under joins, crashes and restarts, and with each removable rule removed.

use super::*;
use quorumscope_chord::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{assert_flaw_detected, metric};
use quorumscope_testkit::channels::at;

pub(super) fn pointers(world: &dyn World, id: u64) -> String {
    let state = state(world, id);
    format!(
        "{} {} {}",
        state["predecessor"], state["successors"], state["keys"]
    )
}

#[test]
fn a_join_takes_two_stabilizations_and_moves_one_key() {
    for (ms, expected) in [
        (
            199,
            ["14 [32,38] []", "null [32,38] []", "21 [38,42] [24,30]"],
        ),
        (
            399,
            ["14 [32,38] []", "null [32,38] [24]", "26 [38,42] [30]"],
        ),
        (599, ["14 [26,32] []", "21 [32,38] [24]", "26 [38,42] [30]"]),
    ] {
        let world = at("chord-join", ms);
        assert_eq!([21, 26, 32].map(|id| pointers(&*world, id)), expected);
        assert_eq!(metric(&*world, "keys_moved"), f64::from(ms > 200));
    }
}

#[test]
fn successor_lists_bridge_crashes() {
    let world = run(&preset("chord-failures"));
    assert_eq!(state(&*world, 8)["lookups"][0]["path"], json!([8, 38]));
    assert_eq!(
        state(&*world, 8)["fingers"],
        json!([38, 38, 38, 38, 38, 42])
    );
    assert_eq!(pointers(&*world, 38), "8 [42,48,51,56] []");
    assert_eq!(
        state(&*run(&preset("chord-lost-successor")), 26)["successors"],
        json!([38, 42])
    );
    assert_eq!(
        state(&*run(&preset("chord-dead-joiner")), 21)["successors"],
        json!([32])
    );
}

#[test]
fn a_ring_breaks_if_a_whole_list_crashes() {
    let world = varied(
        "chord-failures",
        &json!({ "settings": { "successors": 3 } }),
    );
    assert_eq!(verdict_letters(&*world), "vvn");
    assert_eq!(
        witness(&*world, 0),
        "N8 has no live successor: it lists only N14, N21, N32"
    );
}

#[test]
fn a_partition_can_split_the_ring() {
    let script = [json!({ "do": "partition", "groups": [[0, 2, 4, 6, 8], [1, 3, 5, 7, 9]] })];
    let world = varied("chord-failures", &json!({ "script": script }));
    assert!(witness(&*world, 0).starts_with("the ring has split"));
}

#[test]
fn a_restarted_node_joins_again_without_its_keys() {
    let world = varied(
        "chord-lookup",
        &json!({ "settings": { "stabilize_ms": 300 }, "script": [action(50, "restart", 32)] }),
    );
    assert_eq!(pointers(&*world, 32), "21 [38,42] []");
    assert_eq!(verdict_letters(&*world), "HHN");
}

#[test]
fn a_ring_is_not_blamed_before_it_has_had_time_to_heal() {
    let until = |ms| {
        varied(
            "chord-failures",
            &json!({ "until_ms": ms, "settings": { "broken": "no-rectify" } }),
        )
    };
    assert_eq!(
        [18_800, 19_000].map(|ms| verdict_letters(&*until(ms))),
        ["hnh", "hvh"]
    );
    assert_eq!(
        witness(&*until(19_000), 1),
        "the predecessor of N38 is still N32, but should be N8"
    );
}

#[test]
fn each_removed_rule_violates_its_property() {
    for (rule, name) in REMOVABLE.iter().zip([
        "chord-failures",
        "chord-lost-successor",
        "chord-dead-joiner",
    ]) {
        let stored = rule.counterexample.parse().expect("JSON");
        let stored = read(&with(stored, &json!({ "settings": { "broken": "none" } })));
        for scenario in [preset(name), stored] {
            assert_flaw_detected(REMOVABLE, rule.name, rule.property, &scenario);
        }
    }
}
