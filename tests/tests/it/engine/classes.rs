//! Tests that each failure class can be injected in each system, or is not offered there.

#![expect(deprecated, reason = "`order` must keep working")]

use quorumscope_core::engine::fault::classes::*;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::scenario::{Scenario, action_from_value};
use quorumscope_core::systems;

#[test]
fn every_class_yields_a_valid_action() {
    for spec in systems::known() {
        let scenario = Scenario::of(spec);
        let node = NodeId(scenario.servers() - 1);
        for failure in ALL {
            let action = (failure.order)(node, &scenario.cast, spec);
            if failure.title == "Byzantine failure" && spec.behaviours.is_empty() {
                assert_eq!(action, None, "{}", spec.name);
                continue;
            }
            let action = action.unwrap_or_else(|| panic!("{}: {}", spec.name, failure.title));
            let read = action_from_value(&action, &scenario, "");
            assert!(read.is_ok(), "{}: {}: {read:?}", spec.name, failure.title);
        }
    }
}

#[test]
fn a_single_node_cannot_be_partitioned() {
    let alone = Scenario::default().cast.with(0, 1);
    let spec = systems::first();
    let split = ALL
        .iter()
        .find(|failure| failure.title == "Network partition");
    let action = split.expect("a partition").order;
    assert_eq!(action(NodeId(0), &alone, spec), None);
    assert_eq!(
        action(NodeId(0), &alone.with(0, 2), spec).unwrap()["do"],
        "partition"
    );
}
