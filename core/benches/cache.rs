//! Cache GETs per second with all properties checked, and the time to check a history's
//! consistency.
//!
//! Quote ratios between rows of one run, not seconds: machines differ.

mod setup;

use criterion::{BenchmarkId, Criterion, Throughput, criterion_group, criterion_main};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::consistency::{Model, Operation, check};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

/// Returns a scenario with twenty edge caches, a thousand keys and this many GET requests.
fn scenario(gets: u32) -> Scenario {
    const CLIENTS: u32 = 50;
    let per_client = gets / CLIENTS;
    let text = format!(
        r#"{{"protocol":"cache","cast":{{"edges":20,"clients":{CLIENTS}}},
            "latency":{{"model":"constant","ms":1}},"until_ms":1000000000,
            "settings":{{"ttl_ms":60000}},
            "workload":{{"requests":{per_client},"arrivals":"poisson","rate_per_s":20000,"keys":1000}}}}"#
    );
    Scenario::parse(&text).expect("a valid scenario")
}

fn run(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    while !world.run_until(Time::NEVER, u64::MAX) {}
    world
}

fn gets(c: &mut Criterion) {
    let mut group = c.benchmark_group("cache/gets");
    group.sample_size(10);
    for gets in [200_000, 2_000_000] {
        let scenario = scenario(gets);
        group.throughput(Throughput::Elements(gets.into()));
        group.bench_with_input(BenchmarkId::from_parameter(gets), &scenario, |b, s| {
            b.iter(|| run(s));
        });
    }
    group.finish();
}

/// Returns a history of ten clients, in which every tenth operation writes and each read returns
/// the latest write.
fn history(length: u64, keys: u32) -> Vec<Operation> {
    const CLIENTS: u64 = 10;
    let mut last = vec![0; keys as usize];
    let operation = |index: u64| {
        let key = (index * 7919 % u64::from(keys)) as u32;
        let writes = index.is_multiple_of(10);
        let latest = &mut last[key as usize];
        if writes {
            *latest = index + 1;
        }
        Operation {
            client: NodeId((index % CLIENTS) as u16),
            number: (index / CLIENTS) as u32,
            key,
            writes,
            value: *latest,
            called: Time(index * 10),
            returned: Some(Time(index * 10 + 9 * CLIENTS)),
        }
    };
    (0..length).map(operation).collect()
}

fn judged(c: &mut Criterion) {
    let mut group = c.benchmark_group("cache/judged");
    for length in [1_000, 10_000] {
        let history = history(length, 100);
        group.throughput(Throughput::Elements(length));
        group.bench_with_input(BenchmarkId::from_parameter(length), &history, |b, h| {
            b.iter(|| Model::ALL.map(|model| check(h, model)));
        });
    }
    group.finish();
}

criterion_group!(benches, gets, judged);
criterion_main!(benches);
