//! FIFO channels in random runs.

use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::trace::{EventKind, MessageId};
use quorumscope_engine::world::{World, open};
use quorumscope_export::report::without_outcome;
use quorumscope_tests::arbitrary::scenarios_of;
use quorumscope_tests::channels::{ANY, LOSSES, SimpleRng, recorded, with};
use quorumscope_tests::{finish, read, systems};
use serde_json::{Value, json};
use std::collections::BTreeMap;

type Deliveries = BTreeMap<(NodeId, NodeId), Vec<(MessageId, Time)>>;

/// Returns the deliveries on each channel, in order.
fn deliveries(world: &dyn World) -> Deliveries {
    let mut all = Deliveries::new();
    for event in &world.event_log().events {
        if let EventKind::Delivered(transit) = &event.kind {
            let channel = all.entry((transit.from, transit.to)).or_default();
            channel.push((transit.message, event.at));
        }
    }
    all
}

/// Returns a scenario of three nodes that send only scripted messages, so that runs with and
/// without FIFO send the same messages.
fn transfers(seed: u64, fault_types: u64) -> Value {
    let mut rng = SimpleRng(seed);
    let mut script = rng.faults(3, &["transfer", "marker"], fault_types, 8);
    for ms in (0..300).step_by(5) {
        let from = rng.below(3);
        let to = (from + 1 + rng.below(2)) % 3;
        script.push(json!({ "at_ms": ms, "do": "transfer", "node": from, "to": to, "amount": 1 }));
    }
    json!({ "protocol": "snapshot", "seed": seed, "script": script,
        "settings": { "transfers": 0, "snapshot_ms": 0 } })
}

#[test]
fn each_arrival_is_the_latest_so_far_of_the_arrivals_without_fifo() {
    let mut postponed = 0;
    for seed in 0..150 {
        let [mut expected, actual] = [false, true].map(|on| {
            let document = with(transfers(seed, LOSSES), &json!({ "fifo": on }));
            deliveries(&*recorded(&read(&document)))
        });
        for channel in expected.values_mut() {
            channel.sort_unstable();
            let mut last = Time::ZERO;
            for (_, at) in channel {
                postponed += u32::from(*at < last);
                last = last.max(*at);
                *at = last;
            }
        }
        assert_eq!(actual, expected, "{}", transfers(seed, LOSSES));
    }
    assert!(postponed > 1000, "{postponed}");
}

#[test]
fn a_saved_run_continues_as_the_original_did() {
    for seed in 0..100 {
        let document = with(
            transfers(seed, ANY),
            &json!({ "settings": { "snapshot_ms": 90 } }),
        );
        let mut world = open(&read(&document));
        let saved = [60, 140, 220, 300].map(|ms| {
            world.run_until(Time(ms * 1000), u64::MAX);
            world.save()
        });
        finish(world.as_mut());
        let original = without_outcome(&*world);
        for snapshot in &saved {
            world.load(snapshot);
            finish(world.as_mut());
            assert_eq!(without_outcome(&*world), original, "{document}");
        }
    }
}

const HEALED_MS: u64 = 1500;

/// Returns the scenario on FIFO channels, with its script compressed into the first second, extra
/// faults, and a final heal.
fn crowded(scenario: &Scenario, seed: u64) -> Scenario {
    let mut document = with(
        scenario.to_value(),
        &json!({ "fifo": true, "until_ms": 3000 }),
    );
    let mut script = document["script"].as_array().cloned().unwrap_or_default();
    for action in &mut script {
        for field in ["at_ms", "until_ms"] {
            if let Some(ms) = action[field].as_f64() {
                action[field] = (ms as u64 / 20).into();
            }
        }
    }
    let kinds: Vec<&str> = scenario.spec.kinds.iter().map(|kind| kind.name).collect();
    script.extend(SimpleRng(seed).faults(scenario.total_nodes().into(), &kinds, ANY, 10));
    script.push(json!({ "at_ms": HEALED_MS, "do": "heal" }));
    document["script"] = json!([]);
    let mut scenario = read(&document);
    script.retain(|action| {
        let action = action_from_value(action, &scenario, "");
        action.map(|action| scenario.script.push(action)).is_ok()
    });
    document["script"] = script.into();
    read(&document)
}

#[test]
#[ignore = "slow tier"]
fn every_system_delivers_in_send_order_and_no_message_is_stuck_after_the_faults() {
    for spec in systems() {
        let config = Config {
            cases: 24,
            failure_persistence: None,
            max_shrink_iters: 0,
            ..Config::default()
        };
        let mut runner =
            TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
        let outcome = runner.run(&(scenarios_of(spec), any::<u64>()), |(drawn, seed)| {
            let scenario = crowded(&drawn, seed);
            let mut world = open(&scenario);
            let document = scenario.to_value();
            world.record(true);
            world.run_until(Time::NEVER, 10_000);
            for (channel, all) in deliveries(&*world) {
                let is_ordered = all.is_sorted_by_key(|(message, _)| *message);
                prop_assert!(is_ordered, "{:?} in {}", channel, document);
            }
            let mut arrivals = Vec::new();
            world.in_flight(&mut |flight| arrivals.push(flight.arrives_at));
            prop_assert_eq!(arrivals.len(), world.in_flight_count(), "{}", document);
            let is_healed = world.ended() || world.now() > Time(HEALED_MS * 1000);
            prop_assert!(
                !is_healed || !arrivals.contains(&Time::NEVER),
                "stuck in {}",
                document
            );
            Ok(())
        });
        outcome.unwrap_or_else(|failure| panic!("{failure}"));
    }
}
