//! Scripted reads and writes: their keys, and the values that reads return.

use super::parse_error;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::fault::sentence;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_export::report::report;
use quorumscope_tests::{broken, read, run};
use serde_json::{Value, json};

fn scripted(protocol: &str, script: &Value) -> Value {
    json!({ "protocol": protocol, "clients": 2, "workload": { "requests": 0 }, "script": script })
}

/// Returns what the reads returned, client by client.
fn results(world: &dyn World) -> Vec<String> {
    let names = Operations::of(world);
    let results = issued_requests(world).filter_map(|one| names.result(one.op, one.response?.1));
    results.collect()
}

#[test]
fn a_read_returns_the_value_written() {
    let script = json!([
        { "at_ms": 1000, "do": "write", "key": "Y", "value": "apple" },
        { "at_ms": 2000, "do": "write", "value": "-7" },
        { "at_ms": 3000, "do": "read", "key": 1 },
        { "at_ms": 4000, "do": "read", "key": "x" },
        { "at_ms": 5000, "do": "read", "key": "k9" }]);
    for (protocol, unwritten) in [
        ("store", "k9 = empty"),
        ("raft", "k9 = empty"),
        ("cache", "k9 = 0"),
        ("pbft", "k9 = empty"),
        ("tendermint", "k9 = empty"),
        ("hotstuff", "k9 = empty"),
    ] {
        let scenario = read(&scripted(protocol, &script));
        assert_eq!(read(&scenario.canonical()), scenario);
        assert_eq!(
            sentence(&scenario.script[0], &scenario, None, false).text,
            r#"The first client sends a write of "apple" to y."#
        );
        let world = run(&scenario);
        let expected = ["y = apple", "x = -7", unwritten];
        assert_eq!(results(world.as_ref()), expected, "{protocol}");
        assert_eq!(broken(world.as_ref()), [""; 0]);
        let report = report(world.as_ref());
        let roles = scenario.spec.roles.iter().filter(|role| role.serves);
        let nodes = roles.flat_map(|role| report[role.plural].as_array().unwrap());
        let copies = nodes.filter(|node| node.to_string().contains(r#":"apple""#));
        assert!(copies.count() >= 2, "{protocol}");
    }
}

#[test]
fn a_stale_read_returns_the_old_value_and_is_reported_with_it() {
    let script = json!([
        { "at_ms": 0, "do": "write", "client": 3, "value": "old" },
        { "at_ms": 1000, "do": "partition", "groups": [["R0", "C4"]] },
        { "at_ms": 2000, "do": "write", "client": 3, "value": "new" },
        { "at_ms": 3000, "do": "read", "client": 3 },
        { "at_ms": 3000, "do": "read", "client": 4 }]);
    let mut document = scripted("store", &script);
    document["settings"] = json!({ "r": 1, "w": 1 });
    let world = run(&read(&document));
    assert_eq!(results(world.as_ref()), ["x = new", "x = old"]);
    let mut witnesses = world.properties().iter().flat_map(|one| &one.witnesses);
    let says = Operations::of(world.as_ref()).witness(witnesses.next().unwrap());
    assert!(
        says.contains("x = old") && says.contains("x = new"),
        "{says}"
    );
}

#[test]
fn numbered_writes_never_have_a_value_of_the_script() {
    let script = json!([{ "at_ms": 9000, "do": "write", "value": 3 },
        { "at_ms": 9500, "do": "write", "value": 2 }]);
    let workload = json!({ "requests": 4, "reads_per_mille": 0 });
    let document = json!({ "protocol": "raft", "workload": workload, "script": script });
    let world = run(&read(&document));
    let names = Operations::of(world.as_ref());
    let writes: Vec<String> = issued_requests(world.as_ref())
        .map(|one| names.name(one.op))
        .collect();
    assert_eq!(
        writes,
        [1, 4, 5, 6, 3, 2].map(|value| format!("put x = {value}"))
    );
}

#[test]
fn unsupported_keys_and_values_are_rejected() {
    quorumscope_systems::add(quorumscope_echo::SYSTEM);
    let write = |field: &str, value: Value| json!([{ "do": "write", field: value }]);
    let twice = json!([{ "do": "write", "value": 1 }, { "do": "write", "key": "y", "value": 1 },
        { "do": "write", "key": "x", "value": "1" }]);
    for (protocol, script, says) in [
        ("echo", write("value", 1.into()), "stores no values"),
        ("service", write("value", 1.into()), "set procedure to add"),
        ("echo", write("key", "x".into()), "have no keys"),
        ("raft", write("key", "balance".into()), "x, y, z, k3"),
        (
            "raft",
            write("value", 1.5.into()),
            "a whole number, or a text",
        ),
        ("raft", write("value", "a".repeat(17).into()), "1 to 16"),
        ("raft", twice, "script[2].value: writes x = 1 a second time"),
    ] {
        let refused = parse_error(&scripted(protocol, &script));
        assert!(refused.contains(says), "{refused}");
    }
}
