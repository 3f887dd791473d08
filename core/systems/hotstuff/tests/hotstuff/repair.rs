//! What timeouts do not repair.

use quorumscope_explain::outcome;
use quorumscope_testkit::{read, run};
use serde_json::json;

#[test]
fn a_stall_names_the_assumption_of_reliable_links_only_after_a_loss() {
    let silent = |node| json!({ "do": "corrupt", "node": node, "behaviour": "silent" });
    for (fault, until_ms, is_named) in [
        (json!({ "do": "omit", "per_mille": 50 }), 1_200_000, true),
        (
            json!({ "do": "omit", "per_mille": 50, "kinds": ["reply"] }),
            2500,
            false,
        ),
        (json!({ "do": "crash", "node": 0 }), 2500, false),
    ] {
        let document = json!({ "protocol": "hotstuff", "nodes": 7, "until_ms": until_ms,
            "script": [fault, silent(0), silent(1)] });
        let outcome = outcome::of(&*run(&read(&document))).expect("an outcome");
        let says = outcome.says();
        assert!(says.contains("wait for their leader"), "{says}");
        assert_eq!(says.contains("reliable links"), is_named, "{says}");
    }
}
