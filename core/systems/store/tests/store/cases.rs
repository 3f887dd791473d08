//! Textbook cases and published anomalies, with their known results.

use super::run;
use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::consistency::{self, Conformance, Model};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::presets;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::assertions::{guarantee, metric};
use quorumscope_testkit::broken;
use quorumscope_testkit::inspect::state;
use serde_json::{Value, json};

fn write(at: u64, client: u16) -> Value {
    json!({ "at_ms": at, "do": "request", "client": client, "read": false })
}

fn read(at: u64, client: u16) -> Value {
    json!({ "at_ms": at, "do": "request", "client": client, "read": true })
}

fn crash(node: u16) -> Value {
    json!({ "do": "crash", "node": node })
}

/// A run with two clients that issue only the scripted requests.
fn scripted(nodes: u16, settings: &Value, script: &[Value]) -> Box<dyn World> {
    run(
        &json!({ "nodes": nodes, "clients": 2, "workload": { "requests": 0 },
        "until_ms": 20_000, "settings": settings, "script": script }),
    )
}

fn status(world: &dyn World, name: &str) -> Status {
    let mut all = world.properties().iter().zip(verdicts(world));
    let found = all.find(|(property, _)| property.promise.name == name);
    found.expect("a property").1.status
}

/// The versions of the first key at a replica.
fn versions(world: &dyn World, node: u16) -> Value {
    state(world, node)["keys"][0]["versions"].clone()
}

fn preset(name: &str, ms: u64) -> Box<dyn World> {
    let mut world = open(&presets::find(name).expect("a preset").scenario());
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

#[test]
fn with_w_1_a_write_needs_one_replica_unless_it_reads_the_version() {
    let script = [crash(2), write(100, 3)];
    for stamp in ["own", "clock", "vector"] {
        let world = scripted(3, &json!({ "w": 1, "r": 3, "stamp": stamp }), &script);
        assert_eq!(metric(&*world, "latency_mean_ms"), 20.0, "{stamp}");
        assert_eq!(status(&*world, "available"), Status::Holds, "{stamp}");
    }
    let world = scripted(3, &json!({ "w": 1, "r": 3 }), &script);
    let status = status(&*world, "available");
    assert!(status.reason().unwrap().contains("version from R = 3"));
    assert!(!guarantee(&*world, "available").is_guaranteed());
}

#[test]
fn availability_is_not_reported_to_hold_after_a_timeout() {
    let script = [crash(2), read(50, 4), write(100, 3), read(200, 4)];
    for settings in [
        json!({ "r": 1, "w": 3 }),
        json!({ "r": 3, "w": 1, "stamp": "own" }),
        json!({ "timeout_ms": 30 }),
    ] {
        let world = scripted(3, &settings, &script);
        assert!(metric(&*world, "failed") > 0.0, "{settings}");
        let status = status(&*world, "available");
        assert!(status.reason().unwrap().contains("timed out"), "{settings}");
    }
    let exact = run(&json!({ "settings": { "ask": "exact" }, "script": [crash(2)] }));
    assert_eq!(status(&*exact, "available"), Status::Violated);
}

#[test]
fn a_sloppy_quorum_accepts_a_write_without_a_read_quorum() {
    let script = [crash(1), crash(2), write(100, 5)];
    let world = scripted(5, &json!({ "sloppy": 2 }), &script);
    // 200 ms for the version, 200 ms for acks, and a round trip to the fallback replicas.
    assert_eq!(metric(&*world, "latency_mean_ms"), 420.0);
    assert_eq!(status(&*world, "available"), Status::Holds);
    let hint =
        json!({ "key": 0, "for": 1, "value": 1, "version": 1, "write": "c5#1", "writer": 5 });
    let fallback = json!({ "role": "fallback", "keys": [], "hints": [hint] });
    assert_eq!(state(&*world, 3), fallback);
}

#[test]
fn a_missed_write_violates_linearizability_whenever_it_began() {
    for at in [0, 1] {
        let script = [
            json!({ "do": "cut", "to": 1, "until_ms": 200 }),
            write(at, 2),
            json!({ "at_ms": 200, "do": "crash", "node": 0 }),
            read(300, 2),
        ];
        let world = scripted(2, &json!({ "r": 1, "w": 1, "stamp": "own" }), &script);
        assert_eq!(broken(&*world), ["fresh", "atomic"], "{at}");
    }
}

#[test]
fn an_inversion_is_detected_after_many_later_writes() {
    // Only replica 0 gets the first write, which is read but never acknowledged; only replica 1 the others.
    let cut = |from: u16, to: u16| json!({ "do": "cut", "from": from, "to": to });
    let mut script = vec![cut(2, 1), cut(0, 2), write(0, 2), read(100, 3)];
    script.push(json!({ "do": "cut", "from": 1, "to": 3, "until_ms": 150 }));
    script.push(json!({ "at_ms": 150, "do": "cut", "from": 3, "to": 0, "until_ms": 9000 }));
    script.extend((0..200).map(|step| write(200 + 30 * step, 3)));
    script.push(json!({ "at_ms": 9000, "do": "crash", "node": 1 }));
    script.push(read(9100, 3));
    let world = scripted(2, &json!({ "r": 1, "w": 1, "stamp": "own" }), &script);
    assert_eq!(broken(&*world), ["atomic"]);
}

#[test]
fn a_read_that_outlasts_the_timeout_is_checked_too() {
    let script = [
        json!({ "do": "cut", "from": 2, "to": 1 }),
        json!({ "do": "cut", "from": 3, "to": 0 }),
        json!({ "do": "slow", "from": 1, "to": 3, "extra_ms": 5000 }),
        json!({ "do": "drift", "node": 3, "ppm": -900_000 }),
        write(1, 2),
        read(100, 3),
        write(300, 2),
        write(3000, 2),
    ];
    let world = scripted(2, &json!({ "r": 1, "w": 1, "stamp": "own" }), &script);
    assert_eq!(broken(&*world), ["fresh", "atomic"]);
}

#[test]
fn a_read_at_the_instant_of_its_own_ack_follows_the_write() {
    let script = [
        json!({ "do": "cut", "from": 2, "to": 1, "kinds": ["write"] }),
        json!({ "do": "cut", "from": 2, "to": 0, "kinds": ["read"] }),
        write(10, 2),
        read(30, 2),
    ];
    let world = scripted(2, &json!({ "r": 1, "w": 1, "stamp": "own" }), &script);
    assert_eq!(broken(&*world), ["fresh", "atomic"]);
    assert_eq!(metric(&*world, "stale"), 1.0);
}

#[test]
fn the_properties_agree_with_the_check_of_the_whole_history() {
    let mut violated = [0, 0];
    for seed in 0..240 {
        let (r, ask) = [(1, "exact"), (1, "all"), (2, "all")][seed % 3];
        let clients = [1, 2, 3, 14][seed / 3 % 4];
        let world = run(&json!({ "seed": seed, "clients": clients,
            "latency": { "model": "exponential", "mean_ms": 30, "min_ms": 1 },
            "settings": { "r": r, "w": r, "ask": ask },
            "workload": { "requests": 6, "gap_ms": 1 } }));
        let history = consistency::of_run(&*world);
        let pairs = [("fresh", Model::Regular), ("atomic", Model::Linearizable)];
        for ((name, model), count) in pairs.into_iter().zip(&mut violated) {
            let fails = consistency::check(&history, model) != Conformance::Holds;
            assert_eq!(broken(&*world).contains(&name), fails, "{name}, {seed}");
            *count += usize::from(fails);
        }
    }
    assert!(20 < violated[0] && violated[0] < violated[1] && violated[1] < 220);
}

#[test]
fn losing_a_write_on_every_disk_violates_durability() {
    let restart =
        |node: u16| json!({ "at_ms": 500, "do": "restart", "node": node, "keeps": "stale" });
    let script = [write(0, 3), restart(0), restart(1), restart(2)];
    assert_eq!(broken(&*scripted(3, &json!({}), &script)), ["kept"]);
    let repaired = scripted(3, &json!({ "anti_entropy_ms": 300 }), &script[..2]);
    assert_eq!(status(&*repaired, "converges"), Status::Holds);
}

#[test]
fn durability_is_not_guaranteed_where_the_version_read_can_miss() {
    let script = [
        json!({ "do": "cut", "from": 3, "to": 1 }),
        json!({ "do": "cut", "from": 4, "to": 0, "kinds": ["read"] }),
        json!({ "do": "cut", "from": 4, "to": 1, "kinds": ["write"] }),
        json!({ "do": "cut", "to": 2 }),
        write(0, 3),
        write(100, 3),
        write(200, 4),
    ];
    let world = scripted(3, &json!({ "r": 1, "w": 1 }), &script);
    assert_eq!(broken(&*world), ["kept"]);
    assert!(!guarantee(&*world, "kept").is_guaranteed());
}

#[test]
fn the_highest_timestamp_wins_and_not_the_last_write() {
    let world = preset("skewed-timestamps", 1000);
    let first = json!([{ "value": 1, "write": "c3#1", "writer": 3, "timestamp_ms": 600 }]);
    assert_eq!(versions(&*world, 0), first);
    assert_eq!(state(&*world, 4)["last"]["values"], json!([1]));
    let settings = json!({ "stamp": "clock" });
    let set =
        |at: u64, ms: i64| json!({ "at_ms": at, "do": "set-clock", "node": 4, "offset_ms": ms });
    for (offset, winner) in [(0, "c4#1"), (-199, "c4#1"), (-201, "c3#1"), (-9000, "c3#1")] {
        let script = [set(0, offset), write(100, 3), write(300, 4)];
        let world = scripted(3, &settings, &script);
        assert_eq!(versions(&*world, 0)[0]["write"], winner, "{offset}");
    }
    // A clock that is set back may give the same timestamp twice.
    let again = scripted(
        3,
        &settings,
        &[write(100, 4), set(150, -200), write(300, 4)],
    );
    assert_eq!(versions(&*again, 0)[0]["write"], "c4#2");
}

#[test]
fn setting_a_clock_moves_no_timeout() {
    let set = json!({ "at_ms": 150, "do": "set-clock", "node": 3, "offset_ms": 60_000 });
    let script = [crash(1), crash(2), write(100, 3), set, write(200, 3)];
    let world = scripted(3, &json!({ "stamp": "clock" }), &script);
    let request = world.event_log().requests[3].iter();
    let ends: Vec<Time> = request.map(|request| request.failed.unwrap().0).collect();
    assert_eq!(ends, [Time(1_100_000), Time(1_200_000)]);
}

#[test]
fn vector_clocks_are_those_of_figure_3_of_the_dynamo_paper() {
    let clocks = |world: &dyn World| -> Value {
        let all = versions(world, 1);
        let all = all.as_array().unwrap().iter();
        all.map(|version| version["clock"].clone()).collect()
    };
    let at = |ms| preset("siblings-reconciled", ms);
    assert_eq!(clocks(&*at(90)), json!([{ "3": 1 }]));
    assert_eq!(clocks(&*at(190)), json!([{ "3": 2 }]));
    let forked = at(700);
    let both = json!([{ "3": 2, "4": 1 }, { "3": 2, "5": 1 }]);
    assert_eq!(clocks(&*forked), both);
    assert_eq!(state(&*forked, 3)["last"]["values"], json!([5, 6]));
    let card = forked.visuals().card(NodeId(1)).spoken();
    assert!(
        card.contains("x = {5, 6}") && card.contains("[C3:2 C5:1]"),
        "{card}"
    );
    let end = at(2000);
    assert_eq!(clocks(&*end), json!([{ "3": 3, "4": 1, "5": 1 }]));
    assert_eq!(status(&*end, "kept"), Status::Holds);
    assert!(
        status(&*end, "fresh")
            .reason()
            .unwrap()
            .contains("siblings")
    );
}

#[test]
fn siblings_spread_by_anti_entropy_read_repair_and_hinted_handoff() {
    for (nodes, mut settings) in [
        (3, json!({ "anti_entropy_ms": 300 })),
        (3, json!({ "repair": true, "r": 3 })),
        (4, json!({ "sloppy": 1, "w": 3 })),
    ] {
        settings["stamp"] = "vector".into();
        let cut =
            |from: u16, to: u16| json!({ "do": "cut", "from": from, "to": to, "until_ms": 200 });
        let one = nodes;
        let other = nodes + 1;
        let script = [
            cut(one, 2),
            cut(other, 0),
            write(10, one),
            write(50, other),
            read(900, one),
        ];
        let world = scripted(nodes, &settings, &script);
        for replica in 0..3 {
            assert_eq!(
                versions(&*world, replica),
                versions(&*world, 1),
                "{settings}"
            );
            assert_eq!(state(&*world, replica)["keys"][0]["siblings"], true);
        }
        assert_eq!(broken(&*world), ["atomic"], "{settings}");
    }
}

#[test]
fn state_reports_the_primary_and_client_counters() {
    let world = scripted(
        3,
        &json!({ "mode": "primary" }),
        &[write(0, 3), read(100, 4)],
    );
    let version = json!({ "value": 1, "write": "c3#1", "writer": 3, "version": 1 });
    let key = json!({ "key": 0, "name": "x", "siblings": false, "versions": [version] });
    let backup = json!({ "role": "backup", "epoch": 0, "primary": 0, "keys": [key], "hints": [] });
    assert_eq!(state(&*world, 2), backup);
    let last = json!({ "op": "c4#1", "read": true, "key": 0, "completed": true, "values": [1] });
    let client = json!({ "completed": 1, "timed_out": 0, "pending": 0, "read_repairs": 0,
        "primary": 0, "last": last });
    assert_eq!(state(&*world, 4), client);
}

/// No client reaches replica 2, and a hinted write for it arrives every 100 ms until the run ends.
#[test]
fn hinted_handoff_proceeds_while_writes_continue() {
    let cuts = [4, 5].map(|client| json!({ "do": "cut", "from": client, "to": 2 }));
    let writes = (0..30_u16).map(|step| write(u64::from(step) * 100, 4 + step % 2));
    let script: Vec<Value> = cuts.into_iter().chain(writes).collect();
    let world = run(&json!({
        "nodes": 4, "clients": 2, "until_ms": 3000, "workload": { "requests": 0 },
        "settings": { "sloppy": 1, "w": 3, "hint_ms": 200 }, "script": script
    }));
    let handed_off = versions(&*world, 2)[0]["value"].as_u64();
    assert!(handed_off >= Some(25), "{handed_off:?}");
}
