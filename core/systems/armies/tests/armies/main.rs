//! The tests of the two generals: each messenger is lost in turn, for each length of the exchange.

use quorumscope_armies::{SPEC, SYSTEM};
use quorumscope_engine::analysis::space_time::stage_label;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{assert_guarantees, assert_presets};
use quorumscope_testkit::channels::recorded;
use quorumscope_testkit::{broken, read, run};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_armies);

fn exchange(acks: u16, script: &Value) -> Box<dyn World> {
    run(&read(&json!({
        "protocol": "armies",
        "latency": { "model": "constant", "ms": 10 },
        "settings": { "acks": acks },
        "script": script,
    })))
}

fn attackers(world: &dyn World) -> Vec<u16> {
    let attacks = |general: &u16| world.summary(NodeId(*general)).phase == "attacks";
    (0..2).filter(attacks).collect()
}

#[test]
fn every_preset_meets_its_expectations_across_seeds() {
    assert_presets(SYSTEM.presets, |name, world| match name {
        "armies-all-arrive" => attackers(world) == [0, 1],
        "armies-ack-lost" => attackers(world).is_empty(),
        _ => true,
    });
}

#[test]
fn guaranteed_properties_hold() {
    assert_guarantees(SPEC, 300);
}

#[test]
fn only_the_loss_of_the_last_messenger_parts_the_generals() {
    for acks in 0..=10 {
        assert_eq!(attackers(&*exchange(acks, &json!([]))), [0, 1]);
        for lost in 0..=acks {
            let at = 10 * u64::from(lost);
            // The cut begins after the previous messenger has left, and before this one does.
            let cut = json!([{ "do": "cut", "from": lost % 2, "at_ms": at.saturating_sub(5) }]);
            let world = exchange(acks, &cut);
            assert_eq!(world.stats().total_sent(), u64::from(lost) + 1);
            let alone = Vec::from_iter((lost == acks).then_some(acks % 2));
            assert_eq!(attackers(&*world), alone, "{lost} of {acks}");
            assert_eq!(broken(&*world).len(), alone.len());
        }
    }
}

#[test]
fn a_copy_of_a_message_is_not_acknowledged_again() {
    let world = exchange(3, &json!([{ "do": "duplicate", "per_mille": 1000 }]));
    assert_eq!(world.stats().total_sent(), 4);
    assert_eq!(attackers(&*world), [0, 1]);
}

#[test]
fn a_restart_keeps_the_hour_and_loses_the_messages_only_with_the_disk() {
    for (keeps, expected) in [("everything", &[0, 1][..]), ("nothing", &[0])] {
        let restart = json!([{ "at_ms": 500, "do": "restart", "node": 1, "keeps": keeps }]);
        let world = exchange(3, &restart);
        assert_eq!(attackers(&*world), expected);
        assert_eq!(world.now().ms(), 1000.0);
    }
}

#[test]
fn a_general_who_awaits_nothing_does_not_repeat_his_order_after_a_restart() {
    let world = exchange(0, &json!([{ "at_ms": 500, "do": "restart", "node": 0 }]));
    assert_eq!(world.stats().total_sent(), 1);
    assert_eq!(attackers(&*world), [0, 1]);
}

#[test]
fn a_general_who_misses_dawn_does_not_attack_later() {
    let pause = |until: u64| json!([{ "at_ms": 900, "until_ms": until, "do": "pause", "node": 1 }]);
    assert_eq!(attackers(&*exchange(3, &pause(990))), [0, 1]);
    let restart = json!([
        { "at_ms": 900, "do": "crash", "node": 1 },
        { "at_ms": 1100, "do": "restart", "node": 1 },
    ]);
    for script in [pause(1100), restart] {
        let world = exchange(3, &script);
        assert_eq!(attackers(&*world), [0], "{script}");
        assert_eq!(broken(&*world), ["agreement"], "{script}");
    }
}

#[test]
fn the_diagram_names_each_decision() {
    let script = json!([{ "do": "cut", "kinds": ["last-ack"] }]);
    let world = recorded(&read(&json!({ "protocol": "armies", "script": script })));
    let events = world.event_log().events.iter();
    let mut labels =
        Vec::from_iter(events.filter_map(|event| stage_label(event, world.scenario())));
    labels.sort();
    assert_eq!(labels, ["attacks", "stays"]);
}
