//! Tests Nakamoto consensus against `docs/systems/nakamoto.md`: its presets, rules and properties.

mod attacks;
mod papers;
mod random;
mod stage;

use quorumscope_engine::world::World;
use quorumscope_nakamoto::SYSTEM;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets, metric, sent};
use quorumscope_testkit::channels::{preset, rejected_field, verdict_letters, with};
use quorumscope_testkit::inspect::state;
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::short_runs::{act, drop_at, stale, wipe};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_nakamoto);

/// Builds a scenario of four miners whose messages take 10 ms. The digits of `miners` say who mines
/// at 100 ms, 200 ms and so on.
fn scripted(miners: &str, faults: &[Value]) -> Value {
    let mines = miners
        .bytes()
        .zip(1..)
        .map(|(digit, turn)| act(100 * turn, "mine", (digit - b'0').into()));
    let script: Value = faults.iter().cloned().chain(mines).collect();
    json!({ "protocol": "nakamoto", "nodes": 4, "latency": { "model": "constant", "ms": 10 },
        "settings": { "block_ms": 0 }, "script": script })
}

fn play(miners: &str, faults: &[Value]) -> Box<dyn World> {
    run(&read(&scripted(miners, faults)))
}

fn preset_with(name: &str, change: &Value) -> Box<dyn World> {
    run(&read(&with(
        preset(&format!("nakamoto-{name}")).to_value(),
        change,
    )))
}

fn corrupt(node: u64, behaviour: &str) -> Value {
    json!({ "do": "corrupt", "node": node, "behaviour": behaviour })
}

fn chain(world: &dyn World, node: u16) -> String {
    let state = state(world, node);
    let blocks = state["chain"].as_array().into_iter().flatten();
    Vec::from_iter(blocks.filter_map(Value::as_str)).join(" ")
}

#[test]
fn scripted_presets_have_their_chains_messages_and_verdicts() {
    for (name, blocks, depth, messages, verdicts) in [
        ("fork", "1.1 1.2", 1.0, [9, 0], "hh"),
        ("partition", "2.1 3.1 3.2 2.2 3.3", 3.0, [32, 8], "vh"),
        ("short-branch", "0.1 1.1 2.1 0.2", 0.0, [15, 0], "hh"),
        ("double-spend", "3.1 3.2 3.3 3.4", 3.0, [21, 0], "vh"),
    ] {
        let world = &*preset_with(name, &json!({}));
        assert_eq!(
            [0, 1, 2].map(|node| chain(world, node)),
            [blocks; 3],
            "{name}"
        );
        assert_eq!(metric(world, "deepest_reorg"), depth, "{name}");
        assert_eq!(
            ["block", "get-block"].map(|kind| sent(world, kind)),
            messages,
            "{name}"
        );
        assert_eq!(verdict_letters(world), verdicts, "{name}");
    }
}

#[test]
fn presets_keep_their_outcome_with_other_seeds() {
    assert_presets(SYSTEM.presets, |name, world| match name {
        "nakamoto-slow-network" => (0.15..0.4).contains(&metric(world, "stale_rate")),
        _ => metric(world, "height") >= 2.0,
    });
    assert_counterparts(SYSTEM.presets);
}

#[test]
fn each_removed_rule_violates_its_property_with_a_witness() {
    let split = "at height 1, miner 0 has confirmed block 0.1, but miner 3 has confirmed 2.1";
    let dropped = "miner 0 dropped block 0.1 at height 1, which had 4 confirmations";
    for (flaw, name, property, witness) in [
        ("never-switch", "partition", 1, split),
        ("no-fetch", "partition", 1, split),
        ("newest-wins", "short-branch", 0, dropped),
    ] {
        let world = preset_with(name, &json!({ "settings": { "broken": flaw } }));
        assert_eq!(world.properties()[property].witnesses[0].says, witness);
        assert!(world.properties()[1 - property].holds(), "{flaw}");
    }
}

#[test]
fn a_tie_keeps_the_first_block_unless_the_miner_switches() {
    for (per_mille, tips) in [(0, ["0.1", "1.1", "0.1"]), (1000, ["1.1", "0.1", "1.1"])] {
        let document = scripted("0", &[act(105, "mine", 1)]);
        let world = run(&read(&with(
            document,
            &json!({ "settings": { "switch_per_mille": per_mille } }),
        )));
        assert_eq!([0, 1, 2].map(|node| chain(&*world, node)), tips);
    }
}

#[test]
fn of_two_waiting_blocks_the_first_to_arrive_wins() {
    let cut = json!({ "do": "cut", "to": 3, "until_ms": 150 });
    assert_eq!(
        chain(&*play("02", &[cut, act(205, "mine", 1)]), 3),
        "0.1 2.1"
    );
}

#[test]
fn the_next_block_repeats_a_lost_request() {
    let faults = [drop_at(100, "block"), drop_at(210, "get-block")];
    assert_eq!(chain(&*play("00", &faults), 1), "");
    assert_eq!(chain(&*play("000", &faults), 1), "0.1 0.2 0.3");
}

#[test]
fn agreement_concerns_confirmed_blocks_of_live_honest_connected_miners() {
    let isolate = json!({ "do": "isolate", "node": 0 });
    let heal = json!({ "at_ms": 700, "do": "heal" });
    for (miners, faults, verdicts) in [
        ("000111", vec![], "hn"),
        ("000111", vec![heal.clone()], "hv"),
        ("001111", vec![heal.clone()], "hh"),
        ("000111", vec![heal.clone(), act(800, "crash", 0)], "hh"),
        ("000111", vec![heal.clone(), act(800, "restart", 0)], "hv"),
        ("000111", vec![heal, corrupt(0, "selfish")], "hh"),
    ] {
        let world = play(miners, &[vec![isolate.clone()], faults.clone()].concat());
        assert_eq!(verdict_letters(&*world), verdicts, "{miners} {faults:?}");
    }
}

#[test]
fn a_restart_keeps_what_the_disk_has_and_reuses_no_name() {
    for (restart, blocks) in [
        (act(250, "restart", 0), "0.1 1.1 0.2"),
        (stale(250, 0, 1), "0.1 0.2"),
        (wipe(250, 0), "0.2"),
    ] {
        let faults = [restart];
        assert_eq!(chain(&*play("010", &faults), 0), blocks);
        let world = &*play("0101", &faults);
        assert_eq!(chain(world, 0), chain(world, 1));
    }
}

#[test]
fn invalid_input_is_rejected_with_its_field() {
    for (name, value) in [
        ("power", json!([1, 2])),
        ("power", json!([0])),
        ("power", json!([-1])),
        ("attacker_percent", json!(101)),
        ("block_ms", json!(0.5)),
        ("confirmations", json!(0)),
        ("confirmations", json!(10_001)),
        ("switch_per_mille", json!(1001)),
    ] {
        let field = rejected_field(&with(
            scripted("", &[]),
            &json!({ "settings": { name: value } }),
        ));
        assert!(field.starts_with(&format!("settings.{name}")), "{field}");
    }
    let attack = with(corrupt(3, "double-spend"), &json!({ "give_up": 0 }));
    assert_eq!(
        rejected_field(&scripted("", &[attack])),
        "script[0].give_up"
    );
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_nakamoto::Node>(r#"{ "settings": { "block_ms": 100 } }"#);
}
