//! Tests that each failure class can be injected in each system, or is not offered there.

use quorumscope_core::engine::fault::classes::*;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::scenario::{Scenario, order_from_value};
use quorumscope_core::systems;

#[test]
fn every_class_is_an_order_that_the_system_takes() {
    for spec in systems::known() {
        let scenario = Scenario::of(spec);
        let node = NodeId(scenario.servers() - 1);
        for failure in ALL {
            let order = (failure.order)(node, &scenario.cast, spec);
            if failure.title == "Byzantine failure" && spec.behaviours.is_empty() {
                assert_eq!(order, None, "{}", spec.name);
                continue;
            }
            let order = order.unwrap_or_else(|| panic!("{}: {}", spec.name, failure.title));
            let read = order_from_value(&order, &scenario, "");
            assert!(read.is_ok(), "{}: {}: {read:?}", spec.name, failure.title);
        }
    }
}

#[test]
fn nobody_can_fail_apart_alone() {
    let alone = Scenario::default().cast.with(0, 1);
    let spec = systems::first();
    let split = ALL
        .iter()
        .find(|failure| failure.title == "Network partition");
    let order = split.expect("a partition").order;
    assert_eq!(order(NodeId(0), &alone, spec), None);
}
