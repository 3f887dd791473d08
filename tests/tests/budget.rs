//! Every valid scenario, however heavy, runs until it ends or exhausts its memory budget.
//!
//! This is a separate binary with serialized tests, because allocations are counted per process.

use cap::Cap;
use quorumscope::fuzz::heavy::{HeavyOutcome, heavy, play};
use quorumscope_engine::analysis::budget::Budget;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use quorumscope_explain::outcome;
use quorumscope_tests::sample;
use serde_json::json;
use std::alloc::System;
use std::sync::Mutex;

#[global_allocator]
static MEMORY: Cap<System> = Cap::new(System, usize::MAX);

static SERIAL: Mutex<()> = Mutex::new(());

/// A small memory budget, so that runs reach it quickly.
const BYTES: usize = 64 << 20;

#[test]
fn heavy_scenarios_stay_within_their_budget() {
    let _guard = SERIAL.lock();
    let budget = Budget::new(|| MEMORY.allocated()).of(BYTES);
    let outcomes: Vec<HeavyOutcome> = sample::seeds(sample::MIXED, 0..60)
        .map(|number| {
            let (outcome, _) = play(&heavy(number), budget, 50_000)
                .unwrap_or_else(|error| panic!("scenario {number}: {error}"));
            outcome
        })
        .collect();
    for outcome in [
        HeavyOutcome::Ended,
        HeavyOutcome::Outgrew,
        HeavyOutcome::Interrupted,
    ] {
        assert!(outcomes.contains(&outcome), "{outcome:?}: {outcomes:?}");
    }
}

#[test]
fn a_snapshot_of_100_nodes_copies_little_and_estimates_its_size() {
    let _guard = SERIAL.lock();
    let document = r#"{ "nodes": 100, "workload": { "requests": 60, "gap_ms": 0 } }"#;
    let mut world = open(&Scenario::parse(document).unwrap());
    for _ in 0..6 {
        world.run_until(Time::NEVER, 87_000);
        let before = MEMORY.allocated();
        let snapshot = world.save();
        let copied = MEMORY.allocated() - before;
        assert!(copied < 200_000, "{copied} bytes were copied");
        world.run_until(Time::NEVER, 50_000);
        let estimated = snapshot.bytes;
        let with = MEMORY.allocated();
        drop(snapshot);
        let held = with - MEMORY.allocated();
        assert!(
            estimated.abs_diff(held) < held / 4,
            "it said {estimated} and held {held}"
        );
    }
}

/// Returns the number of bytes that are allocated to run and explain a script with this many
/// faults.
fn cost_of_script(system: &str, fault: &str, count: u64) -> usize {
    let usual = quorumscope_tests::read(&json!({ "protocol": system }));
    let mut script = Vec::new();
    let nodes = u64::from(usual.total_nodes().min(3));
    for index in 0..count {
        let node = index % nodes;
        let at = 1000 + 400 * index;
        let mut action = json!({ "do": fault, "node": node, "at_ms": at });
        match fault {
            "crash" => script.push(json!({ "do": "restart", "node": node, "at_ms": at + 200 })),
            _ => action["until_ms"] = (at + 200).into(),
        }
        script.push(action);
    }
    let document = json!({ "protocol": system, "until_ms": 3000 + 400 * count, "script": script });
    let scenario = quorumscope_tests::read(&document);
    let before = MEMORY.total_allocated();
    let world = quorumscope_tests::run(&scenario);
    assert!(outcome::explain_blocking(&*world).is_some());
    MEMORY.total_allocated() - before
}

#[test]
fn the_cost_of_a_run_grows_with_its_script_and_not_with_the_square() {
    let _guard = SERIAL.lock();
    let mut quadratic = Vec::new();
    for spec in quorumscope_systems::known() {
        for fault in ["crash", "isolate"] {
            let [short, long] = [40, 320].map(|count| cost_of_script(spec.name, fault, count));
            if long > 16 * short {
                quadratic.push((spec.name, fault, long / short));
            }
        }
    }
    assert_eq!(quadratic, []);
}
