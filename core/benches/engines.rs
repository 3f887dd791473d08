//! Measures the engine's overhead. Each system runs on the engine with all properties checked, and
//! the same nodes then run on a plain binary heap.
//!
//! The ratio between a system's two rows is the overhead.

mod setup;

use criterion::{Criterion, criterion_group, criterion_main};
use quorumscope_engine::model::protocol::Protocol;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::simulation::plain::PlainRun;
use quorumscope_engine::world::open;
use quorumscope_systems::{
    broadcast, cache, chord, commit, election, generals, gossip, hadoop, hotstuff, mutex, nakamoto,
    paxos, pbft, raft, service, snapshot, store, tendermint,
};

fn compare_engines<P: Protocol>(c: &mut Criterion, name: &str, document: &str) {
    let scenario = Scenario::parse(document).expect("a valid scenario");
    let mut group = c.benchmark_group(format!("engines/{name}"));
    group.sample_size(10);
    group.bench_function("engine", |b| {
        b.iter(|| {
            let mut world = open(&scenario);
            world.run_until(scenario.until, u64::MAX);
            world.stats().total_sent()
        });
    });
    // The plain heap runs no script.
    if scenario.script.is_empty() {
        group.bench_function("heap", |b| {
            b.iter(|| {
                let mut plain = PlainRun::<P>::new(&scenario);
                while plain.step() {}
                plain.sent()
            });
        });
    }
    group.finish();
}

fn engines(c: &mut Criterion) {
    const CONSTANT: &str = r#""latency":{"model":"constant","ms":20},"#;
    const UNIFORM: &str = r#""latency":{"model":"uniform","min_ms":20,"max_ms":60},"#;
    let pbft = |nodes, requests, latency| {
        format!(
            r#"{{"nodes":{nodes},{latency}"until_ms":600000,"workload":{{"requests":{requests},"gap_ms":0}}}}"#
        )
    };
    compare_engines::<pbft::Pbft>(c, "pbft, 4 replicas", &pbft(4, 2000, ""));
    compare_engines::<pbft::Pbft>(c, "pbft, 64 replicas, constant", &pbft(64, 50, CONSTANT));
    compare_engines::<pbft::Pbft>(c, "pbft, 64 replicas, uniform", &pbft(64, 50, UNIFORM));
    let clients = r#""clients":4,"until_ms":200000,"workload":{"requests":1000,"gap_ms":0}"#;
    compare_engines::<raft::Raft>(
        c,
        "raft",
        &format!(r#"{{"protocol":"raft","nodes":5,{clients}}}"#),
    );
    compare_engines::<store::Store>(c, "store", &format!(r#"{{"protocol":"store",{clients}}}"#));
    compare_engines::<cache::Cache>(c, "cache", &format!(r#"{{"protocol":"cache",{clients}}}"#));
    compare_engines::<generals::General>(
        c,
        "generals",
        r#"{"protocol":"generals","nodes":10,"settings":{"m":3}}"#,
    );
    compare_engines::<service::Service>(
        c,
        "service",
        r#"{"protocol":"service","until_ms":60000,"workload":{"requests":10000,"arrivals":"poisson","rate_per_s":200}}"#,
    );
    compare_engines::<hadoop::Hadoop>(
        c,
        "hadoop",
        r#"{"protocol":"hadoop","cast":{"workers":20},"until_ms":200000,"settings":{"blocks":190,"reduces":10}}"#,
    );
}

/// Benchmarks the successors of pBFT, with the same requests as pBFT's first row.
fn successors(c: &mut Criterion) {
    let document = |system: &str, settings: &str| {
        format!(
            r#"{{"protocol":"{system}","settings":{{{settings}}},"until_ms":6000000,"workload":{{"requests":2000,"gap_ms":0}}}}"#
        )
    };
    compare_engines::<tendermint::Node>(c, "tendermint", &document("tendermint", ""));
    compare_engines::<hotstuff::Node>(c, "hotstuff, chained", &document("hotstuff", ""));
    let basic = document("hotstuff", r#""variant":"basic""#);
    compare_engines::<hotstuff::Node>(c, "hotstuff, basic", &basic);
}

/// Benchmarks the systems without clients, whose work comes from a setting or a script.
fn algorithms(c: &mut Criterion) {
    compare_engines::<broadcast::Node>(
        c,
        "broadcast",
        r#"{"protocol":"broadcast","nodes":5,"until_ms":200000,"settings":{"messages":1000}}"#,
    );
    compare_engines::<snapshot::Node>(
        c,
        "snapshot",
        r#"{"protocol":"snapshot","nodes":5,"until_ms":600000,"settings":{"transfers":5000}}"#,
    );
    compare_engines::<commit::Node>(
        c,
        "commit",
        r#"{"protocol":"commit","cast":{"participants":200}}"#,
    );
    compare_engines::<chord::Node>(
        c,
        "chord",
        r#"{"protocol":"chord","nodes":64,"until_ms":100000,"settings":{"bits":16,"lookups":100}}"#,
    );
    compare_engines::<election::Node>(
        c,
        "election",
        r#"{"protocol":"election","nodes":64,"settings":{"algorithm":"ring-list","starters":64}}"#,
    );
    compare_engines::<mutex::Node>(
        c,
        "mutex",
        r#"{"protocol":"mutex","until_ms":2000000,"settings":{"entries":1000}}"#,
    );
    compare_engines::<gossip::Node>(
        c,
        "gossip",
        r#"{"protocol":"gossip","nodes":256,"until_ms":20000}"#,
    );
    compare_engines::<nakamoto::Node>(
        c,
        "nakamoto",
        r#"{"protocol":"nakamoto","until_ms":10000000}"#,
    );
    let propose = |at| format!(r#"{{"at_ms":{at},"do":"propose","node":5,"value":"B"}}"#);
    let script: Vec<String> = (1..=500).map(|turn| propose(turn * 300)).collect();
    let rest = r#""protocol":"paxos","cast":{"acceptors":5},"settings":{"multi":true}"#;
    compare_engines::<paxos::Node>(
        c,
        "paxos",
        &format!(
            r#"{{{rest},"until_ms":200000,"script":[{}]}}"#,
            script.join(",")
        ),
    );
}

criterion_group!(benches, engines, successors, algorithms);
criterion_main!(benches);
