//! Measures how each system's time and memory grow with ten times the requests, faults and
//! duration.
//!
//! An argument selects the rows whose name contains it.

mod cases;

use cap::Cap;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use quorumscope_tests::channels::with;
use quorumscope_tests::expected::expected;
use quorumscope_tests::{read, systems};
use serde_json::{Value, json};
use std::alloc::System;
use std::hint::black_box;
use std::time::Instant;

#[global_allocator]
static MEMORY: Cap<System> = Cap::new(System, usize::MAX);

/// Returns a scenario with steady requests. Every second adds a restart, brief message loss and a
/// permanent delay.
fn busy(system: &str, seconds: u64) -> Value {
    let servers = u64::from(read(&json!({ "protocol": system })).servers());
    let load = expected(system).scaling;
    let mut script = Vec::new();
    for second in 0..seconds {
        let at = second * 1000;
        // Vary the time, because restarts at a fixed period could hit every retry of a client.
        let restart = at + 500 + second * 137 % 400;
        script.extend([
            json!({ "at_ms": at, "do": "slow", "extra_ms": 0.001 }),
            json!({ "at_ms": restart, "do": "restart", "node": second % servers }),
            json!({ "at_ms": at + 800, "do": "omit", "per_mille": 100, "until_ms": at + 850 }),
        ]);
        for action in &load.each_second {
            script.push(with(json!({ "at_ms": at }), action));
        }
    }
    script.retain(|action| !load.needs_every_message || action["do"] == "slow");
    let mut work = Value::Object(load.fields);
    if let Some((object, name, count)) = load.grows {
        work[object][name] = (count * seconds / 10).into();
    }
    with(
        work,
        &json!({ "protocol": system, "until_ms": seconds * 1000, "script": script }),
    )
}

/// Runs a scenario, and returns its events, seconds and peak bytes. Memory is sampled every 100
/// steps.
fn measure(scenario: &Scenario) -> [f64; 3] {
    let start = Instant::now();
    let before = MEMORY.allocated();
    let mut world = open(scenario);
    let mut peak = 0;
    while !world.run_until(scenario.until, 100) {
        peak = peak.max(MEMORY.allocated());
    }
    black_box(FaultAssumptions::of(&*world));
    let bytes = peak.max(MEMORY.allocated()) - before;
    [
        world.events() as f64,
        start.elapsed().as_secs_f64(),
        bytes as f64,
    ]
}

fn row(name: &str, document: impl Fn(u64) -> Value) {
    let filter = std::env::args()
        .skip(1)
        .find(|argument| !argument.starts_with('-'));
    if filter.is_some_and(|wanted| !name.contains(&wanted)) {
        return;
    }
    let scenarios = [100, 1000].map(|seconds| read(&document(seconds)));
    let [mut small, mut large] = scenarios.each_ref().map(measure);
    // Ten small runs alternate with a large one, so that other load affects both alike.
    let rounds = [(); 9].map(|()| {
        let ten: f64 = (0..10).map(|_| measure(&scenarios[0])[1]).sum();
        (ten / 10.0, measure(&scenarios[1])[1])
    });
    small[1] = rounds.iter().map(|round| round.0).fold(f64::MAX, f64::min);
    large[1] = rounds.iter().map(|round| round.1).fold(f64::MAX, f64::min);
    let [events, time, memory] = [0, 1, 2].map(|index| large[index] / small[index]);
    println!(
        "{name:24} {events:7.1} {time:7.1} {memory:7.1} {:9.3}",
        large[1]
    );
}

fn main() {
    println!("{:24}  events    time  memory   seconds", "");
    for spec in systems() {
        row(spec.name, |seconds| busy(spec.name, seconds));
    }
    cases::rows();
}
