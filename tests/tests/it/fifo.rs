//! FIFO channels: a message arrives at the later of its own time and its predecessor's arrival.

mod random;

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_export::{source, yaml};
use quorumscope_tests::channels::{recorded, rejected_field, with};
use quorumscope_tests::expected::{configurations, expected};
use quorumscope_tests::{read, run, systems};
use serde_json::{Value, json};

/// Returns the deliveries of a run in order, each as `message@ms`.
fn arrivals(document: &Value) -> String {
    let world = recorded(&read(document));
    let all = world
        .event_log()
        .events
        .iter()
        .filter_map(|event| match &event.kind {
            EventKind::Delivered(transit) => {
                Some(format!("{}@{}", transit.message.0, event.at.ms()))
            }
            _ => None,
        });
    all.collect::<Vec<_>>().join(" ")
}

/// Node 0 sends node 1 a `transfer` at 0 ms, a `record` at 2 ms and a `transfer` at 4 ms. Each takes 10 ms.
fn three_messages(faults: &[Value]) -> Value {
    let transfer =
        |ms: u64| json!({ "at_ms": ms, "do": "transfer", "node": 0, "to": 1, "amount": 1 });
    let sends = [
        transfer(0),
        json!({ "at_ms": 2, "do": "snapshot", "node": 0 }),
        transfer(4),
    ];
    json!({ "protocol": "snapshot", "nodes": 2, "latency": { "model": "constant", "ms": 10 },
        "settings": { "algorithm": "naive", "transfers": 0, "snapshot_ms": 0 },
        "script": ([faults, &sends].concat()) })
}

#[track_caller]
fn expect(faults: &[Value], expected: &str) {
    assert_eq!(arrivals(&three_messages(faults)), expected);
}

/// Returns an action that slows the first of the three messages.
fn slow(ms: u64) -> Value {
    json!({ "do": "slow", "from": 0, "extra_ms": ms, "until_ms": 1 })
}

fn hold(kinds: &[&str], from_ms: u64, until_ms: u64) -> Value {
    json!({ "at_ms": from_ms, "until_ms": until_ms, "do": "cut", "from": 0, "to": 1, "hold": true, "kinds": kinds })
}

fn tamper(ms: u64, message: u64, how: &str) -> Value {
    json!({ "at_ms": ms, "do": "tamper", "message": message, "to": 1, "how": how })
}

const BOTH: &[&str] = &["transfer", "record"];

#[test]
fn a_slow_message_delays_later_ones_of_any_kind_on_its_channel_only() {
    expect(&[], "1@10 2@12 3@14");
    expect(&[slow(3)], "1@13 2@13 3@14");
    expect(&[slow(50)], "1@60 2@60 3@60");
    let unordered = with(three_messages(&[slow(50)]), &json!({ "fifo": false }));
    assert_eq!(arrivals(&unordered), "2@12 3@14 1@60");

    let back = json!({ "at_ms": 3, "do": "transfer", "node": 1, "to": 0, "amount": 1 });
    expect(&[slow(50), back], "3@13 1@60 2@60 4@60");
    let third_node = with(three_messages(&[slow(50)]), &json!({ "nodes": 3 }));
    assert_eq!(arrivals(&third_node), "2@12 1@60 2@60 3@60");
}

#[test]
fn a_held_message_blocks_its_channel_until_the_last_hold_ends() {
    expect(&[hold(BOTH, 0, 30)], "1@40 2@40 3@40");
    expect(&[hold(BOTH, 1, 3)], "1@10 2@13 3@14");
    expect(&[hold(&["record"], 0, 30)], "1@10 2@40 3@40");
    expect(&[hold(&["transfer"], 0, 30)], "1@40 2@40 3@40");
    expect(&[slow(50), hold(&["record"], 0, 30)], "1@60 2@60 3@60");
    expect(&[hold(BOTH, 0, 30), hold(BOTH, 20, 50)], "1@60 2@60 3@60");
    expect(&[hold(BOTH, 0, 50), hold(BOTH, 1, 20)], "1@60 2@60 3@60");
    expect(
        &[hold(&["transfer"], 0, 20), hold(&["record"], 0, 40)],
        "1@30 2@50 3@50",
    );
    expect(
        &[hold(&["transfer"], 0, 40), hold(&["record"], 0, 20)],
        "1@50 2@50 3@50",
    );
    let heal = json!({ "at_ms": 25, "do": "heal" });
    expect(&[hold(&["record"], 0, 900), heal], "1@10 2@35 3@35");

    let endless = three_messages(&[hold(&["record"], 0, 99_000)]);
    assert_eq!(arrivals(&endless), "1@10");
    let world = run(&read(&endless));
    let mut waiting = Vec::new();
    world.in_flight(&mut |flight| waiting.push(flight.arrives_at));
    assert_eq!(
        (waiting, world.in_flight_count()),
        (vec![Time::NEVER; 2], 2)
    );
}

#[test]
fn tampering_moves_the_messages_behind() {
    let delay = |message| with(tamper(5, message, "delay"), &json!({ "extra_ms": 30 }));
    expect(&[delay(2)], "1@10 2@42 3@42");
    expect(&[delay(3)], "1@10 2@12 3@44");
    expect(&[delay(1), tamper(6, 1, "drop")], "2@12 3@14");
    expect(&[delay(1), hold(&["record"], 0, 20)], "1@40 2@40 3@40");
    expect(&[slow(50), tamper(5, 1, "drop")], "2@12 3@14");
    expect(&[slow(50), tamper(20, 1, "drop")], "2@20 3@20");
    expect(&[slow(50), tamper(5, 2, "drop")], "1@60 3@60");
    expect(&[slow(50), tamper(1, 1, "drop")], "2@12 3@14");
    expect(&[tamper(5, 2, "duplicate")], "1@10 2@12 2@12 3@14");
    expect(
        &[slow(50), tamper(5, 1, "duplicate")],
        "1@60 1@60 2@60 3@60",
    );
}

#[test]
fn tampering_reaches_held_messages_and_those_behind_them() {
    let held = || hold(&["record"], 0, 30);
    let delay = |message| with(tamper(5, message, "delay"), &json!({ "extra_ms": 7 }));
    expect(&[held(), tamper(5, 2, "drop")], "1@10 3@14");
    expect(&[held(), tamper(5, 3, "drop")], "1@10 2@40");
    expect(&[held(), tamper(5, 2, "duplicate")], "1@10 2@40 2@40 3@40");
    expect(&[held(), tamper(5, 3, "duplicate")], "1@10 2@40 3@40 3@40");
    expect(&[held(), delay(2)], "1@10 2@47 3@47");
    expect(&[held(), delay(3)], "1@10 2@40 3@47");
    expect(
        &[held(), hold(BOTH, 20, 50), delay(2), delay(3)],
        "1@10 2@67 3@74",
    );
    let like = |message, kind| with(tamper(5, message, "drop"), &json!({ "kinds": [kind] }));
    expect(&[held(), like(3, "transfer")], "1@10 2@40");
    expect(&[held(), like(99, "record")], "1@10 3@14");
    let unordered = with(
        three_messages(&[held(), delay(2)]),
        &json!({ "fifo": false }),
    );
    assert_eq!(arrivals(&unordered), "1@10 3@14 2@47");
}

#[test]
fn old_messages_outlive_a_restart_in_their_order() {
    let act = |ms: u64, what: &str| json!({ "at_ms": ms, "do": what, "node": 1 });
    let restart = |ms| with(act(ms, "restart"), &json!({ "old_messages": true }));
    expect(&[slow(50), restart(3)], "1@60 2@60 3@60");
    expect(&[act(1, "crash"), restart(11)], "2@12 3@14");
    expect(&[act(1, "restart"), restart(3)], "2@12 3@14");
    expect(&[restart(1), act(3, "restart")], "3@14");
    expect(&[hold(&["record"], 0, 30), restart(3)], "1@10 2@40 3@40");
    expect(
        &[slow(50), act(5, "crash"), tamper(6, 2, "drop"), restart(7)],
        "1@60 3@60",
    );
    for (old, expected) in [(true, "1@60 2@60 3@60"), (false, "")] {
        let wear = json!({ "mttf_ms": 1, "mttr_ms": 1, "until_ms": 30, "old_messages": old });
        expect(&[slow(50), with(act(5, "wear"), &wear)], expected);
    }
}

#[test]
fn a_lost_message_blocks_nothing() {
    let cut = |from: u64, until: u64| json!({ "at_ms": from, "until_ms": until, "do": "cut", "from": 0, "to": 1 });
    expect(&[slow(50), cut(0, 1)], "2@12 3@14");
    expect(&[hold(&["record"], 0, 30), cut(20, 40)], "1@10 3@30");

    let action = |ms: u64, what: &str, node: u16| json!({ "at_ms": ms, "do": what, "node": node });
    expect(&[slow(50), action(3, "restart", 1)], "3@14");
    expect(
        &[slow(50), action(1, "crash", 1), action(3, "restart", 1)],
        "3@14",
    );
    expect(&[hold(&["record"], 0, 30), action(3, "restart", 1)], "3@14");
    expect(&[slow(50), action(3, "restart", 0)], "1@60 2@60 3@60");
}

#[test]
fn no_message_overtakes_one_that_waits_in_a_receive_buffer() {
    let buffer = json!({ "do": "omit", "node": 1, "direction": "receive", "capacity": 9,
        "service_ms": 100, "until_ms": 13 });
    let all = arrivals(&three_messages(&[buffer]));
    let messages: Vec<&str> = all.split(' ').map(|arrival| &arrival[..1]).collect();
    assert_eq!(messages, ["1", "2", "3"], "{all}");
}

#[test]
fn a_scripted_arrival_time_is_the_earliest_one() {
    let events = |times: [Option<u64>; 3]| {
        let event = |(ms, arrives): (u64, Option<u64>)| {
            let event = json!({ "at_ms": ms, "do": "event", "node": 0, "to": 1 });
            arrives
                .iter()
                .fold(event, |event, ms| with(event, &json!({ "arrives_ms": ms })))
        };
        let script: Vec<Value> = (0..).zip(times).map(event).collect();
        arrivals(
            &json!({ "protocol": "logical", "fifo": true, "settings": { "events": 0 },
            "latency": { "model": "constant", "ms": 10 }, "script": script }),
        )
    };
    assert_eq!(events([Some(50), Some(20), None]), "1@50 2@50 3@50");
    assert_eq!(events([Some(3), Some(5), None]), "1@3 2@5 3@12");
    assert_eq!(events([None, Some(5), Some(30)]), "1@10 2@10 3@30");
}

#[test]
fn only_algorithms_that_need_fifo_channels_have_them_by_default() {
    for spec in systems() {
        assert_eq!(
            Scenario::of(spec).is_fifo(),
            expected(spec.name).fifo,
            "{}",
            spec.name
        );
    }
}

#[test]
fn the_default_follows_the_algorithm_and_the_field_is_a_flag() {
    let lamport = json!({ "protocol": "broadcast", "settings": { "algorithm": "lamport" } });
    assert!(read(&lamport).is_fifo());
    for value in [json!("yes"), json!(1), json!([true])] {
        assert_eq!(rejected_field(&json!({ "fifo": value })), "fifo");
    }
}

#[test]
fn documents_links_and_yaml_keep_the_field() {
    for bare in systems()
        .iter()
        .flat_map(|system| configurations(system.name))
    {
        for on in [false, true] {
            let default = read(&bare);
            let scenario = read(&with(bare.clone(), &json!({ "fifo": on })));
            assert_eq!(scenario.is_fifo(), on);
            assert_eq!(scenario == default, on == default.is_fifo(), "{bare}");
            let code = link::encode(&scenario, &LinkExtras::default());
            for copy in [
                read(&scenario.to_value()),
                read(&scenario.canonical()),
                link::open(&code).unwrap().0,
                source::scenario(&yaml::write(&scenario)).unwrap(),
                source::scenario(&yaml::update(&yaml::write(&default), &scenario)).unwrap(),
            ] {
                assert!(copy == scenario, "{bare} with {on}");
            }
        }
    }
}

#[test]
fn at_constant_latency_fifo_channels_change_no_trace() {
    for spec in systems() {
        let [one, other] = [false, true].map(|on| {
            let world = run(&read(
                &json!({ "protocol": spec.name, "fifo": on, "until_ms": 3000,
                "latency": { "model": "constant", "ms": 15 } }),
            ));
            (world.trace_hash(), world.events())
        });
        assert_eq!(one, other, "{}", spec.name);
    }
}
