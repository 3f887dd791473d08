//! Differential test of the engine against a minimal simulator on a binary heap: the same nodes
//! send the same number of messages and end in the same states.

use quorumscope_core::engine::model::protocol::{NodeId, Protocol};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::simulation::plain::Plain;
use quorumscope_core::systems::{
    broadcast, cache, chord, commit, election, generals, gossip, hadoop, mutex, nakamoto, paxos,
    pbft, raft, service, snapshot, store,
};
use quorumscope_tests::run;

/// Runs a document on both simulators and compares the results.
fn assert_agree<P: Protocol>(document: &str) {
    let scenario = Scenario::parse(document).expect("a valid scenario");
    let mut plain = Plain::<P>::new(&scenario);
    while plain.step() {}
    let world = run(&scenario);
    assert!(plain.sent() > 100, "{document}");
    assert_eq!(plain.sent(), world.stats().total_sent(), "{document}");
    for node in (0..scenario.total_nodes()).map(NodeId) {
        let state = plain.node(node).sketch();
        assert_eq!(state, world.sketch(node), "{node} of {document}");
    }
}

#[test]
fn closed_loop_workloads_under_several_latency_models() {
    for latency in [
        r#"{"model":"constant","ms":20}"#,
        r#"{"model":"uniform","min_ms":1,"max_ms":90}"#,
        r#"{"model":"exponential","mean_ms":30}"#,
    ] {
        let rest = format!(
            r#""latency":{latency},"clients":3,"until_ms":20000,"workload":{{"requests":40}}"#
        );
        assert_agree::<pbft::Pbft>(&format!("{{{rest}}}"));
        assert_agree::<pbft::Pbft>(&format!(r#"{{"nodes":19,{rest}}}"#));
        assert_agree::<raft::Raft>(&format!(r#"{{"protocol":"raft","nodes":5,{rest}}}"#));
        assert_agree::<store::Store>(&format!(r#"{{"protocol":"store",{rest}}}"#));
        assert_agree::<cache::Cache>(&format!(r#"{{"protocol":"cache",{rest}}}"#));
    }
    assert_agree::<generals::General>(r#"{"protocol":"generals","nodes":7}"#);
}

#[test]
fn queued_work_and_open_loop_workloads() {
    assert_agree::<service::Service>(
        r#"{"protocol":"service","until_ms":20000,"workload":{"requests":2000,"arrivals":"poisson","rate_per_s":200}}"#,
    );
    assert_agree::<hadoop::Hadoop>(
        r#"{"protocol":"hadoop","cast":{"workers":9},"until_ms":120000,"settings":{"blocks":40,"reduces":4}}"#,
    );
}

#[test]
fn systems_without_clients_on_channels_with_and_without_fifo_order() {
    for fifo in [false, true] {
        let document = |rest: &str| format!(r#"{{"fifo":{fifo},{rest}}}"#);
        assert_agree::<broadcast::Node>(&document(
            r#""protocol":"broadcast","nodes":5,"settings":{"messages":20}"#,
        ));
        assert_agree::<snapshot::Node>(&document(
            r#""protocol":"snapshot","nodes":5,"settings":{"transfers":40}"#,
        ));
        assert_agree::<chord::Node>(&document(r#""protocol":"chord""#));
        assert_agree::<election::Node>(&document(r#""protocol":"election""#));
        assert_agree::<mutex::Node>(&document(r#""protocol":"mutex","settings":{"entries":10}"#));
        assert_agree::<gossip::Node>(&document(r#""protocol":"gossip""#));
        assert_agree::<nakamoto::Node>(&document(
            r#""protocol":"nakamoto","settings":{"block_ms":100}"#,
        ));
        assert_agree::<commit::Node>(&document(
            r#""protocol":"commit","cast":{"participants":40}"#,
        ));
        assert_agree::<paxos::Node>(&document(
            r#""protocol":"paxos","cast":{"acceptors":25},"settings":{"starters":2}"#,
        ));
    }
}
