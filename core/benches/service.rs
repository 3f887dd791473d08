//! Events per second of the load-balanced service, with all properties checked.
//!
//! Quote ratios between rows of one run, not seconds: machines differ.

mod setup;

use criterion::{BenchmarkId, Criterion, Throughput, criterion_group, criterion_main};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

/// Returns a scenario of servers at 80 % utilisation, with Poisson arrivals and exponential service
/// times.
fn scenario(servers: u32, policy: &str, requests: u32) -> Scenario {
    const CLIENTS: u32 = 50;
    let per_client = requests / CLIENTS;
    let rate = 80 * servers;
    let text = format!(
        r#"{{"protocol":"service","cast":{{"servers":{servers},"clients":{CLIENTS}}},
            "latency":{{"model":"constant","ms":1}},"until_ms":1000000000,
            "settings":{{"policy":"{policy}","timeout_ms":60000}},
            "workload":{{"requests":{per_client},"arrivals":"poisson","rate_per_s":{rate},
                "work":"exponential"}}}}"#
    );
    Scenario::parse(&text).expect("a valid scenario")
}

fn run(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    while !world.run_until(Time::NEVER, u64::MAX) {}
    world
}

/// Measures events per second, by policy and number of servers.
fn events(c: &mut Criterion) {
    let mut group = c.benchmark_group("service/events");
    group.sample_size(10);
    for (servers, policy) in [
        (4, "round-robin"),
        (4, "central"),
        (100, "round-robin"),
        (100, "two-choices"),
        (100, "least-loaded"),
        (100, "central"),
        (900, "two-choices"),
    ] {
        let scenario = scenario(servers, policy, 200_000);
        group.throughput(Throughput::Elements(run(&scenario).events()));
        let name = format!("{policy}/{servers}");
        group.bench_with_input(BenchmarkId::from_parameter(name), &scenario, |b, s| {
            b.iter(|| run(s));
        });
    }
    group.finish();
}

criterion_group!(benches, events);
criterion_main!(benches);
