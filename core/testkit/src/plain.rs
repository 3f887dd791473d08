//! A differential test of the engine against a minimal simulator that is built on a binary heap.
//!
//! On both simulators, the same nodes must send the same number of messages and end in the same
//! states.

use crate::channels::with;
use crate::{read, run};
use quorumscope_engine::model::protocol::{NodeId, Protocol};
use quorumscope_engine::simulation::plain::PlainRun;
use serde_json::{Value, json};

/// Runs the scenario with these JSON fields on both simulators, with and without FIFO channels and
/// under several latency models, and compares the results.
pub fn assert_agree<P: Protocol>(fields: &str) {
    for document in documents(P::SPEC.name, fields) {
        compare::<P>(&document);
    }
}

/// Returns the scenario with each combination of latency model and channel order.
fn documents(system: &str, fields: &str) -> Vec<Value> {
    let fields: Value = serde_json::from_str(fields).expect("JSON");
    let networks = [
        json!({}),
        json!({ "latency": { "model": "constant", "ms": 20 } }),
        json!({ "latency": { "model": "uniform", "min_ms": 1, "max_ms": 90 } }),
        json!({ "latency": { "model": "exponential", "mean_ms": 30 } }),
    ];
    let mut documents = Vec::new();
    for network in networks {
        for fifo in [false, true] {
            let base = with(json!({ "protocol": system, "fifo": fifo }), &network);
            documents.push(with(base, &fields));
        }
    }
    documents
}

/// Runs a scenario on both simulators, and checks that they agree.
fn compare<P: Protocol>(document: &Value) {
    let scenario = read(document);
    let mut plain = PlainRun::<P>::new(&scenario);
    while plain.step() {}
    let world = run(&scenario);
    assert!(plain.sent() > 100, "{document}");
    assert_eq!(plain.sent(), world.stats().total_sent(), "{document}");
    for node in (0..scenario.total_nodes()).map(NodeId) {
        let state = plain.node(node).sketch();
        assert_eq!(state, world.summary(node), "{node} of {document}");
    }
}
