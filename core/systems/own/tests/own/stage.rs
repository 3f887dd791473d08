//! Tests what the cards of servers and clients show.

use super::{SCRIPTED, call, document};
use quorumscope_testkit::inspect::{card, figure};
use quorumscope_testkit::{read, run};
use serde_json::json;

#[test]
fn cards_count_probes_and_calls_and_name_the_last_messages() {
    let script = [call(100, 0, json!({ "type": "echo" }), json!({}))];
    // At 1000 ms, each client sends a probe that the program ignores.
    let world = run(&read(&document("echo", SCRIPTED, 1500, &script)));
    let client = card(&*world, 3).spoken();
    assert!(
        client.contains("waiting") && client.ends_with("1 of 2 answered"),
        "{client}"
    );
    assert_eq!(figure(&*world, "answered"), "1 / 4");
    assert_eq!(
        card(&*world, 0).spoken(),
        "Server n0. 2 received. got echo from c0. sent echo_ok to c0"
    );
}
