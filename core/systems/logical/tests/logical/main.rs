//! Integration tests of logical clocks: worked examples, pair counts, properties and planted bugs.

mod cases;
mod stage;

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::world::World;
use quorumscope_logical as logical;
use quorumscope_logical::flaw;
use quorumscope_logical::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{
    assert_flaw_detected, assert_guarantees, assert_presets, metric,
};
use quorumscope_testkit::{read, run};
use serde_json::json;

quorumscope_testkit::register!(quorumscope_logical);

#[test]
fn fifteen_events_have_70_ordered_and_35_concurrent_pairs() {
    let world = run(&find("vector-tells").expect("a preset").scenario());
    let value = |name| metric(&*world, name);
    let found = ["events", "ordered", "concurrent", "misleading"].map(value);
    assert_eq!(found, [15.0, 70.0, 35.0, 27.0]);
    let last = world.details(NodeId(1)).log.pop().expect("an event");
    assert_eq!((last.round, last.value.as_deref()), (8, Some("[2,5,4]")));
}

#[test]
fn events_of_isolated_nodes_are_concurrent() {
    let silent = |node: u16| json!({ "do": "silence", "node": node });
    for (n, k) in [(2, 20), (3, 5), (4, 7)] {
        let script: Vec<_> = (0..n).map(silent).collect();
        let world = run(&read(&json!({ "protocol": "logical", "nodes": n,
            "settings": { "events": k }, "script": script })));
        let n = f64::from(n);
        let k = f64::from(k);
        assert_eq!(metric(&*world, "ordered"), n * k * (k - 1.0) / 2.0);
        assert_eq!(metric(&*world, "concurrent"), k * k * n * (n - 1.0) / 2.0);
    }
}

#[test]
fn guaranteed_properties_hold() {
    assert_guarantees(logical::SPEC, 100);
}

#[test]
fn every_preset_meets_its_expectations_across_seeds() {
    assert_presets(logical::SYSTEM.presets, |name, world: &dyn World| {
        let shows = match name {
            "named-events" => {
                cases::named(world)
                    == "a 1 [1,0,0]; b 2 [2,0,0]; c 3 [2,1,0]; d 4 [2,2,0]; e 1 [0,0,1]; f 5 [2,2,2]"
            }
            "multicast-overtaken" => {
                cases::named(world)
                    == "a 1 [1,0,0]; e 4 [2,2,0]; b 2 [1,1,0]; c 3 [1,2,0]; d 4 [1,2,1]; f 5 [1,2,2]"
            }
            _ => true,
        };
        shows && metric(world, "misleading") > 0.0
    });
}

#[test]
fn each_planted_bug_violates_a_property() {
    let busy = read(&json!({ "protocol": "logical", "settings": { "events": 50 } }));
    assert_flaw_detected(REMOVABLE, flaw::WITHOUT_ONE, "clock-condition", &busy);
    assert_flaw_detected(REMOVABLE, flaw::OWN_ONLY, "vector-exact", &busy);
    assert_eq!(flaw::ALL.len(), 2);
}
