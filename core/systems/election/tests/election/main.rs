//! Tests the presets, rules and properties of elections that `docs/systems/election.md` describes.

mod costs;
mod random;
mod stage;
mod withdrawn;

use quorumscope_election::SYSTEM;
use quorumscope_election::flaw::REMOVABLE;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{
    assert_counterparts, assert_flaw_detected, assert_presets, metric, sent,
};
use quorumscope_testkit::channels::{at, preset, rejected_field, verdict_letters, with};
use quorumscope_testkit::inspect::state;
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::short_runs::act;
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_election);

const ALGORITHMS: [&str; 3] = ["chang-roberts", "ring-list", "bully"];

/// Returns a scenario whose nodes act only by script. Messages take 10 ms.
fn scripted(algorithm: &str, nodes: u16, script: &[Value]) -> Value {
    json!({ "protocol": "election", "nodes": nodes, "latency": { "model": "constant", "ms": 10 },
        "settings": { "algorithm": algorithm, "starters": 0, "probe_ms": 0 }, "script": script })
}

fn run_with(document: Value, settings: &Value) -> Box<dyn World> {
    run(&read(&with(document, &json!({ "settings": settings }))))
}

fn counts(world: &dyn World) -> [u64; 4] {
    ["election", "ok", "coordinator", "ack"].map(|kind| sent(world, kind))
}

#[test]
fn every_preset_has_its_leader_time_messages_and_verdicts() {
    for (name, leader, ms, messages, verdicts) in [
        ("probes", 4, 250.0, [10, 10, 4, 0], "HH"),
        ("failover", 3, 950.0, [20, 16, 7, 0], "HH"),
        ("ring", 28, 180.0, [11, 0, 8, 0], "HH"),
        ("ring-worst", 8, 150.0, [36, 0, 8, 0], "HH"),
        ("ring-list", 6, 400.0, [16, 0, 16, 28], "HH"),
        ("bully", 6, 170.0, [6, 3, 6, 0], "HH"),
        ("second-crash", 1, 690.0, [11, 4, 1, 0], "HH"),
        ("returns", 7, 660.0, [6, 3, 13, 0], "vh"),
        ("partition", 2, 170.0, [15, 6, 7, 0], "vv"),
    ] {
        let world = &*run(&preset(&format!("election-{name}")));
        assert_eq!(state(world, 0)["leader"], leader, "{name}");
        assert_eq!(metric(world, "elected_ms"), ms, "{name}");
        assert_eq!(counts(world), messages, "{name}");
        assert_eq!(verdict_letters(world), verdicts, "{name}");
    }
    assert_presets(SYSTEM.presets, |name, world| {
        (metric(world, "leaders") == 1.0) != (name == "election-partition")
    });
    assert_counterparts(SYSTEM.presets);
}

#[test]
fn each_removed_rule_violates_its_property() {
    for (flaw, property, name) in [
        ("forward-all", "agreement", "election-ring"),
        ("no-skip", "agreement", "election-ring-list"),
        ("no-ok", "one-leader", "election-bully"),
        ("wait-forever", "agreement", "election-second-crash"),
    ] {
        assert_flaw_detected(REMOVABLE, flaw, property, &preset(name));
    }
}

#[test]
fn a_restarted_node_forgets_its_leader_and_takes_over() {
    let leaders = [649, 650, 659, 660].map(|ms| metric(&*at("election-returns", ms), "leaders"));
    assert_eq!(leaders, [1.0, 2.0, 2.0, 1.0]);
    let document = scripted("bully", 3, &[act(0, "elect", 0), act(500, "restart", 1)]);
    let world = run(&read(&with(document, &json!({ "until_ms": 515 }))));
    let expected = |id: u16, leader: Option<u16>| json!({ "identifier": id, "leader": leader, "status": "electing", "members": [] });
    assert_eq!(state(&*world, 1), expected(1, None));
    assert_eq!(state(&*world, 2), expected(2, Some(2)));
}

#[test]
fn probes_replace_a_crashed_leader_unless_the_ring_is_broken() {
    for (algorithm, verdicts) in ALGORITHMS.into_iter().zip(["hv", "HH", "HH"]) {
        for probe_ms in [0, 40, 1000] {
            let document = scripted(algorithm, 4, &[act(0, "elect", 0), act(500, "crash", 3)]);
            let found = verdict_letters(&*run_with(document, &json!({ "probe_ms": probe_ms })));
            match probe_ms {
                0 => assert_eq!(found.to_lowercase(), "hn", "{algorithm}"),
                _ => assert_eq!(found, verdicts, "{algorithm}, {probe_ms}"),
            }
        }
    }
}

#[test]
fn a_list_dies_with_its_starter_and_a_lone_node_elects_itself() {
    let world = run(&read(&scripted(
        "ring-list",
        4,
        &[act(0, "elect", 0), act(15, "crash", 0)],
    )));
    assert_eq!(counts(&*world), [5, 0, 0, 4]);
    assert_eq!(verdict_letters(&*world), "hv");

    let script = [act(0, "elect", 0), act(0, "crash", 1), act(0, "crash", 2)];
    let world = run(&read(&scripted("ring-list", 3, &script)));
    assert_eq!(metric(&*world, "elected_ms"), 300.0);
    assert_eq!(verdict_letters(&*world), "HH");
    assert_eq!(
        state(&*at("election-ring-list", 500), 3)["members"],
        json!([0, 1, 2, 3, 4, 5, 6])
    );
}

#[test]
fn duplicates_do_not_multiply_around_a_ring() {
    for algorithm in ["chang-roberts", "ring-list"] {
        let script = [
            json!({ "do": "duplicate", "per_mille": 1000 }),
            act(0, "elect", 7),
        ];
        let world = run(&read(&scripted(algorithm, 8, &script)));
        assert_eq!(counts(&*world)[..3], [8, 0, 8], "{algorithm}");
    }
}

#[test]
fn guarantees_and_checks_begin_exactly_at_their_bounds() {
    for (algorithm, change, verdicts) in [
        ("bully", json!({ "settings": { "wait_ms": 169 } }), "hh"),
        ("bully", json!({ "settings": { "wait_ms": 170 } }), "HH"),
        ("bully", json!({ "settings": { "timeout_ms": 19 } }), "vh"),
        ("bully", json!({ "settings": { "timeout_ms": 20 } }), "HH"),
        ("chang-roberts", json!({ "fifo": false }), "hh"),
        ("bully", json!({ "script": [] }), "NN"),
        ("bully", json!({ "until_ms": 100 }), "HN"),
        (
            "bully",
            json!({ "settings": { "probe_ms": 100 }, "until_ms": 1799 }),
            "HN",
        ),
        (
            "bully",
            json!({ "settings": { "probe_ms": 100 }, "until_ms": 1800 }),
            "HH",
        ),
        (
            "bully",
            json!({ "script": [act(0, "elect", 3), act(5, "crash", 3)] }),
            "HN",
        ),
    ] {
        let document = with(scripted(algorithm, 4, &[act(0, "elect", 0)]), &change);
        assert_eq!(
            verdict_letters(&*run(&read(&document))),
            verdicts,
            "{change}"
        );
    }
}

#[test]
fn an_ok_after_exactly_the_reply_timeout_is_in_time() {
    let document = scripted("bully", 4, &[act(0, "crash", 3), act(0, "elect", 0)]);
    let world = &*run_with(document, &json!({ "timeout_ms": 20 }));
    assert_eq!(
        [0, 1, 2].map(|node| state(world, node)["leader"].take()),
        [2; 3]
    );
    assert_eq!(metric(world, "elected_ms"), 40.0);
    assert_eq!(counts(world), [6, 3, 2, 0]);
    assert_eq!(verdict_letters(world), "HH");
}

#[test]
fn witnesses_name_nodes_by_their_identifiers() {
    let document = scripted("bully", 2, &[json!({ "do": "isolate", "node": "N9" })]);
    let world = run_with(document, &json!({ "ids": [9, 4], "starters": 2 }));
    assert_eq!(
        [0, 1].map(|index| world.properties()[index].witnesses[0].says.as_str()),
        [
            "N4 became leader while N9 still considered itself the leader",
            "N4 names 4 as leader, but the highest live identifier is 9"
        ]
    );
}

#[test]
fn invalid_settings_are_rejected_with_their_field() {
    for (name, value) in [
        ("ids", json!([1, 2])),
        ("ids", json!([1, 2, 1])),
        ("ids", json!([1, 2, 10_000])),
        ("starters", json!(65)),
        ("timeout_ms", json!(0)),
        ("wait_ms", json!(0)),
        ("probe_ms", json!(0.5)),
    ] {
        let field = rejected_field(&with(
            scripted("bully", 3, &[]),
            &json!({ "settings": { name: value } }),
        ));
        assert!(field.starts_with(&format!("settings.{name}")), "{field}");
    }
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_election::Node>("{}");
    assert_agree::<quorumscope_election::Node>(
        r#"{ "latency": { "model": "constant", "ms": 10 }, "settings": { "timeout_ms": 20 } }"#,
    );
}
