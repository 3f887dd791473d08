//! pBFT messages per second, with all properties checked.
//!
//! Quote ratios between rows of one run, not seconds: machines differ.

mod setup;

use criterion::{BenchmarkId, Criterion, Throughput, criterion_group, criterion_main};
use quorumscope_engine::audit;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

const CONSTANT: &str = r#"{"model":"constant","ms":20}"#;
const UNIFORM: &str = r#"{"model":"uniform","min_ms":20,"max_ms":60}"#;
const LOSS: &str = r#"{"at_ms":0,"do":"omit","per_mille":10}"#;

fn scenario(nodes: u32, latency: &str, requests: u32, script: &str) -> Scenario {
    let text = format!(
        r#"{{"nodes":{nodes},"latency":{latency},"until_ms":1000000000,"script":[{script}],
            "workload":{{"requests":{requests},"gap_ms":0}}}}"#
    );
    Scenario::parse(&text).expect("a valid scenario")
}

fn run(scenario: &Scenario, recorded: bool) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(recorded);
    while !world.run_until(Time::NEVER, u64::MAX) {}
    world
}

/// Measures messages per second by cluster size, latency model, event recording and message loss.
fn messages(c: &mut Criterion) {
    for (name, latency, recorded, script) in [
        ("constant", CONSTANT, false, ""),
        ("constant, recorded", CONSTANT, true, ""),
        ("constant, lossy", CONSTANT, false, LOSS),
        ("uniform", UNIFORM, false, ""),
        ("uniform, recorded", UNIFORM, true, ""),
        ("uniform, lossy", UNIFORM, false, LOSS),
    ] {
        let mut group = c.benchmark_group(format!("messages/{name}"));
        group.sample_size(10);
        for (nodes, requests) in [
            (4, 20_000),
            (16, 2000),
            (64, 100),
            (128, 30),
            (256, 8),
            (1000, 1),
        ] {
            let scenario = scenario(nodes, latency, requests, script);
            group.throughput(Throughput::Elements(
                run(&scenario, recorded).stats().total_sent(),
            ));
            group.bench_with_input(BenchmarkId::from_parameter(nodes), &scenario, |b, s| {
                b.iter(|| run(s, recorded));
            });
        }
        group.finish();
    }
}

/// Measures the same runs without and with the audit.
fn audit(c: &mut Criterion) {
    let mut group = c.benchmark_group("audit");
    group.sample_size(10);
    for (nodes, requests) in [(4, 5000), (16, 500), (64, 30)] {
        let plain = scenario(nodes, UNIFORM, requests, "");
        let audited = audit::enabled(&plain).expect("few enough servers");
        for (name, scenario) in [("off", &plain), ("on", &audited)] {
            group.bench_with_input(BenchmarkId::new(name, nodes), scenario, |b, s| {
                b.iter(|| run(s, false));
            });
        }
    }
    group.finish();
}

criterion_group!(benches, messages, audit);
criterion_main!(benches);
