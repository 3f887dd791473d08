//! Tests how a stall that timeouts do not repair is explained.

use quorumscope_explain::outcome;
use quorumscope_testkit::{read, run};
use serde_json::json;

#[test]
fn a_stall_names_the_leader_that_the_replicas_wait_for() {
    let silent = |node| json!({ "do": "corrupt", "node": node, "behaviour": "silent" });
    for (fault, until_ms) in [
        (json!({ "do": "omit", "per_mille": 50 }), 1_200_000),
        (
            json!({ "do": "omit", "per_mille": 50, "kinds": ["reply"] }),
            2500,
        ),
        (json!({ "do": "crash", "node": 0 }), 2500),
    ] {
        let document = json!({ "protocol": "hotstuff", "nodes": 7, "until_ms": until_ms,
            "script": [fault, silent(0), silent(1)] });
        let outcome = outcome::explain_blocking(&*run(&read(&document))).expect("an outcome");
        let says = outcome.text();
        assert!(says.contains("wait for their leader"), "{says}");
    }
}
