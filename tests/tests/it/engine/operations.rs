//! Tests of the descriptions of operations.

use quorumscope_engine::analysis::operations::*;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use std::collections::BTreeSet;

fn run(document: &str) -> Box<dyn World> {
    let scenario = Scenario::parse(document).expect("a scenario");
    let mut world = quorumscope_engine::world::open(&scenario);
    world.run_until(scenario.until, u64::MAX);
    world
}

#[test]
fn variants_and_batches_stay_distinguishable() {
    let scenario = Scenario::default();
    let names = Operations::new(&scenario, None);
    assert_eq!(
        names.resolve("C4#1 or c4#1b, then c4#2,c4#3; not abc4#1, c999#1 or #3"),
        "Request m1 or request m1b, then [m2, m3]; not abc4#1, c999#1 or #3"
    );
}

#[test]
fn verb_and_key_are_those_issued_and_each_write_has_its_own_value() {
    let world = run(r#"{ "protocol": "store", "clients": 3,
                 "workload": { "requests": 12, "keys": 5, "reads_per_mille": 500 } }"#);
    let names = Operations::of(world.as_ref());
    let mut writes = BTreeSet::new();
    let mut values = BTreeSet::new();
    let mut results = Vec::new();
    for asked in world.event_log().requests.iter().flatten() {
        let op = asked.op;
        let key = key_name(asked.op.key);
        let name = names.resolve(&op.to_string());
        if op.read {
            assert_eq!(name, format!("get {key}"));
            results.extend(asked.response.and_then(|(_, read)| names.result(op, read)));
        } else {
            let value = names.value(op.client, op.number);
            assert_eq!(name, format!("put {key} = {value}"));
            assert!(values.insert(value));
            writes.insert(names.compact(&op.to_string()));
        }
    }
    results.retain(|result| !result.ends_with("= empty"));
    assert!(!results.is_empty() && results.iter().all(|read| writes.contains(read)));
}
