//! Tests the paths and the cost of lookups.

use super::*;
use quorumscope_chord::SYSTEM;
use quorumscope_testkit::assertions::{metric, sent};

fn messages(world: &dyn World) -> [u64; 3] {
    ["find", "next", "found"].map(|kind| sent(world, kind))
}

#[test]
fn the_lookup_of_the_paper_takes_three_hops_with_fingers_and_eight_without() {
    let world = run(&preset("chord-lookup"));
    assert_eq!(
        state(&*world, 8),
        json!({ "identifier": 8, "member": true, "successors": [14, 21], "predecessor": 1,
        "fingers": [14, 14, 14, 21, 32, 42], "keys": [],
        "lookups": [{ "key": 54, "path": [8, 42, 51, 56], "owner": 56, "stored": true }] })
    );
    assert_eq!(messages(&*world), [3, 2, 1]);
    assert_eq!(metric(&*run(&preset("chord-no-fingers")), "max_hops"), 8.0);
}

#[test]
fn recursive_lookups_take_the_paths_of_the_textbook() {
    let world = run(&preset("chord-exam"));
    assert_eq!(
        state(&*world, 1)["lookups"][0]["path"],
        json!([1, 18, 20, 21, 28])
    );
    assert_eq!(
        state(&*world, 28)["lookups"][0]["path"],
        json!([28, 4, 9, 11, 14])
    );
    assert_eq!(messages(&*world), [8, 0, 2]);
}

#[test]
fn in_a_full_ring_the_hops_follow_from_the_bits_of_the_distance() {
    let script = Value::from_iter((1..=32).map(|distance| lookup(0, 5, (5 + distance) % 32)));
    for routing in ["iterative", "recursive"] {
        let world = run(&read(
            &json!({ "protocol": "chord", "nodes": 32, "script": script,
            "settings": { "bits": 5, "lookups": 0, "stabilize_ms": 0, "routing": routing } }),
        ));
        let lookups = &state(&*world, 5)["lookups"];
        for distance in 1..=32_usize {
            let hops = lookups[distance - 1]["path"]
                .as_array()
                .expect("a path")
                .len()
                - 1;
            assert_eq!(hops as u32, 1 + (distance - 1).count_ones());
        }
        assert_eq!(metric(&*world, "mean_hops"), 3.5);
    }
}

#[test]
fn random_lookups_match_the_closed_forms() {
    for (nodes, fingers) in [(16, true), (256, true), (32, false)] {
        let scenario = read(&json!({ "protocol": "chord", "nodes": nodes,
            "settings": { "bits": 16, "lookups": 12, "stabilize_ms": 0, "fingers": fingers } }));
        let world = run(&scenario);
        assert_eq!(metric(&*world, "answered"), f64::from(12 * nodes));
        let predicted = (SYSTEM.closed_forms[0].predict)(&scenario).expect("a stable ring");
        let ratio = metric(&*world, "mean_hops") / predicted;
        assert!((0.9..1.1).contains(&ratio), "{nodes}: {ratio}");
    }
}

#[test]
fn only_an_iterative_lookup_routes_around_a_dead_node() {
    for (crashed, routing, path, owner) in [
        (
            &[42][..],
            "iterative",
            json!([8, 32, 48, 51, 56]),
            json!(56),
        ),
        (&[56], "iterative", json!([8, 42, 51, 1]), json!(1)),
        (&[56, 1], "iterative", json!([8, 42, 51]), json!(null)),
        (&[42], "recursive", json!([8]), json!(null)),
    ] {
        let crashes = crashed.iter().map(|id| action(0, "crash", *id));
        let script = Value::from_iter(crashes.chain([lookup(0, 8, 54)]));
        let world = varied(
            "chord-lookup",
            &json!({ "settings": { "routing": routing }, "script": script }),
        );
        assert_eq!(
            state(&*world, 8)["lookups"],
            json!([{ "key": 54, "path": path, "owner": owner, "stored": owner == 56 }])
        );
    }
}

#[test]
fn a_lookup_misses_a_new_member_until_its_predecessor_stabilizes() {
    let at = |ms| {
        let script = [
            action(0, "join", 26),
            action(200, "stabilize", 26),
            action(400, "stabilize", 21),
            lookup(ms, 8, 24),
        ];
        varied("chord-join", &json!({ "script": script }))
    };
    assert_eq!(
        [300, 500].map(|ms| verdict_letters(&*at(ms))),
        ["HNv", "HNH"]
    );
    assert_eq!(
        witness(&*at(300), 2),
        "N8 is told that N32 owns key 24, but its owner is N26"
    );
}
