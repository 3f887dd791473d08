//! What a script can say: node names and references, isolation, reads and writes, and its warnings.

mod names;
mod references;
mod traitors;
mod values;
mod warnings;

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_tests::{read, run};
use serde_json::{Value, json};

/// Returns a scenario with eight seconds of a system under a script, and requests throughout.
fn document(protocol: &str, script: &Value) -> Value {
    json!({ "protocol": protocol, "until_ms": 8000, "script": script,
        "workload": { "requests": 20, "gap_ms": 300 } })
}

fn played(protocol: &str, script: &Value) -> Box<dyn World> {
    run(&read(&document(protocol, script)))
}

fn parse_error(document: &Value) -> String {
    let refused = Scenario::from_value(document).expect_err("it is invalid");
    refused.to_string()
}
