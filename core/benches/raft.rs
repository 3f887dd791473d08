//! Raft messages per second, with all properties checked.
//!
//! Quote ratios between rows of one run, not seconds: machines differ.

mod setup;

use criterion::{BenchmarkId, Criterion, Throughput, criterion_group, criterion_main};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

fn scenario(nodes: u32, clients: u32, requests: u32) -> Scenario {
    let text = format!(
        r#"{{"protocol":"raft","nodes":{nodes},"clients":{clients},"until_ms":1000000000,
            "latency":{{"model":"constant","ms":20}},"workload":{{"requests":{requests},"gap_ms":0}}}}"#
    );
    Scenario::parse(&text).expect("a valid scenario")
}

/// Runs a scenario until every request is answered, since its heartbeats would go on for ever.
fn run(scenario: &Scenario, responses: u64) -> Box<dyn World> {
    let mut world = open(scenario);
    let clients = scenario.servers()..scenario.total_nodes();
    let done = |world: &dyn World| {
        let done = clients.clone().map(|client| {
            world
                .summary(quorumscope_engine::model::protocol::NodeId(client))
                .done
        });
        done.sum::<u64>() >= responses
    };
    while !done(world.as_ref()) {
        world.run_until(Time::NEVER, 1 << 16);
    }
    world
}

fn messages(c: &mut Criterion) {
    let mut group = c.benchmark_group("raft");
    group.sample_size(10);
    for (nodes, clients, requests) in [(5, 1, 40_000), (5, 16, 4000), (31, 1, 6000), (100, 1, 2000)]
    {
        let scenario = scenario(nodes, clients, requests);
        let responses = u64::from(clients * requests);
        group.throughput(Throughput::Elements(
            run(&scenario, responses).stats().total_sent(),
        ));
        let name = format!("{nodes} servers, {clients} clients");
        group.bench_with_input(BenchmarkId::from_parameter(name), &scenario, |b, s| {
            b.iter(|| run(s, responses));
        });
    }
    group.finish();
}

criterion_group!(benches, messages);
criterion_main!(benches);
