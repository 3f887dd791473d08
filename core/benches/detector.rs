//! Failure detectors: an hour of all-to-all heartbeats among 200 nodes, and a sweep of 1,000 runs.
//!
//! Quote ratios between rows of one run, not seconds: machines differ.

mod setup;

use criterion::{Criterion, Throughput, criterion_group, criterion_main};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::ChartSource;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use quorumscope_exploration::chart::Sweeping;
use quorumscope_systems::detector;

const NODES: u64 = 200;
/// Heartbeats per node: one every ten seconds for an hour.
const HEARTBEATS: u64 = 360;

fn hour(c: &mut Criterion) {
    let text = format!(
        r#"{{"protocol":"detector","nodes":{NODES},"until_ms":3600000,
            "latency":{{"model":"constant","ms":40}},
            "settings":{{"beat_ms":10000,"timeout_ms":25000}}}}"#
    );
    let scenario = Scenario::parse(&text).expect("a valid scenario");
    let mut group = c.benchmark_group("detector/hour");
    group.sample_size(10);
    group.throughput(Throughput::Elements(NODES * (NODES - 1) * HEARTBEATS));
    group.bench_function("beats", |b| {
        b.iter(|| {
            let mut world = open(&scenario);
            while !world.run_until(Time::NEVER, u64::MAX) {}
            world
        });
    });
    group.finish();
}

fn curve(c: &mut Criterion) {
    quorumscope_systems::add(detector::SYSTEM);
    let scenario = Scenario::parse(r#"{"protocol":"detector"}"#).expect("a valid scenario");
    let sweep = registry::system("detector")
        .charts()
        .iter()
        .find_map(|chart| match chart.plot {
            ChartSource::Sweep(sweep) => Some(sweep),
            _ => None,
        });
    let sweep = sweep.expect("a curve");
    let mut group = c.benchmark_group("detector/curve");
    group.sample_size(10);
    group.bench_function("20 timeouts by 50 seeds", |b| {
        b.iter(|| {
            let mut runs = Sweeping::new(sweep, &scenario);
            runs.resume(&mut || true);
            runs.plot()
        });
    });
    group.finish();
}

criterion_group!(benches, hour, curve);
criterion_main!(benches);
