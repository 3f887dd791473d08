//! One liar is enough, whatever it lies about.

use super::run;
use quorumscope_engine::world::World;
use quorumscope_testkit::broken;
use quorumscope_testkit::judge::metric;
use serde_json::{Value, json};

fn stands(at: u64, node: u16) -> Value {
    json!({ "at_ms": at, "do": "time-out", "node": node })
}

/// Five servers, or as many as are given, whose times run out by order only.
fn liar(nodes: u16, node: u16, lie: &str, mut script: Vec<Value>) -> Box<dyn World> {
    let mut corrupt = json!({ "do": "corrupt", "node": node, "behaviour": lie });
    if ["usurp", "false-log"].contains(&lie) {
        corrupt["every_ms"] = json!(100_000);
    }
    script.push(corrupt);
    run(
        &json!({ "nodes": nodes, "until_ms": 3000, "workload": { "requests": 0 }, "script": script,
        "settings": { "election_min_ms": 100_000, "election_max_ms": 100_000 } }),
    )
}

#[test]
fn who_appoints_itself_or_lies_about_its_log_deletes_what_was_committed() {
    for lie in ["usurp", "false-log"] {
        let cut = json!({ "at_ms": 100, "until_ms": 500, "do": "partition", "groups": [[0, 1, 2, 3], [4]] });
        let script = vec![
            stands(1, 0),
            cut,
            json!({ "at_ms": 200, "do": "request" }),
            stands(510, 4),
            stands(600, 4),
        ];
        let broken = broken(&*liar(5, 4, lie, script));
        assert!(broken.contains(&"committed-stays"), "{lie}: {broken:?}");
    }
}

#[test]
fn who_votes_for_all_makes_two_leaders_where_their_number_is_odd() {
    let cut = json!({ "do": "cut", "from": 0, "to": 1, "both": true });
    let script = || vec![cut.clone(), stands(100, 0), stands(100, 1)];
    assert!(broken(&*liar(3, 2, "votes-for-all", script())).contains(&"election-safety"));
    assert!(!broken(&*liar(4, 2, "votes-for-all", script())).contains(&"election-safety"));
}

#[test]
fn who_says_yes_to_all_loses_what_it_said_it_had() {
    // Server 1 hears of the entry only from one who then elects it all the same.
    let script = vec![
        stands(1, 0),
        json!({ "at_ms": 100, "do": "cut", "from": 0, "to": 1, "both": true }),
        json!({ "at_ms": 200, "do": "request" }),
        json!({ "at_ms": 400, "do": "crash", "node": 0 }),
        stands(500, 1),
    ];
    assert!(broken(&*liar(3, 2, "yes-to-all", script)).contains(&"leader-completeness"));
}

#[test]
fn a_leader_that_brings_no_entries_breaks_nothing_and_gets_nothing_done() {
    let world = liar(
        5,
        0,
        "beats-only",
        vec![stands(1, 0), json!({ "at_ms": 200, "do": "request" })],
    );
    assert_eq!(broken(&*world), [""; 0]);
    assert_eq!(metric(&*world, "answered"), 0.0);
}
