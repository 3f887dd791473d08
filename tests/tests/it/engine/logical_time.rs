//! Tests of logical timestamps.

use quorumscope_engine::analysis::causality::cone;
use quorumscope_engine::analysis::logical_time::*;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, open};
use quorumscope_systems as systems;
use quorumscope_systems::presets::find;

fn run(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    world
}

#[test]
fn derived_timestamps_match_those_of_the_nodes() {
    systems::add(systems::logical::SYSTEM);
    let world = run(&find("vector-tells").expect("a preset").scenario());
    let events = &world.event_log().events;
    let mut stamps = LogicalTime::default();
    // Update the timestamps in two parts, as in a growing run.
    stamps.update(&events[..20], world.nodes());
    stamps.update(events, world.nodes());
    for node in (0..world.nodes() as u16).map(NodeId) {
        let own = world.details(node).log;
        let found = stamps.within(node, Time::ZERO, Time::NEVER);
        assert_eq!(own.len(), found.len());
        for (cell, stamp) in own.iter().zip(found) {
            assert_eq!(cell.round, stamp.number);
            let cone = cone(events, stamp.event, world.nodes()).expect("a past");
            let vector = format_vector(&stamps.vector(&cone));
            assert_eq!(cell.value.as_deref(), Some(vector.as_str()));
            let kept = stamps.kept_vector(node, stamp.event).expect("three nodes");
            let kept: Vec<usize> = kept.iter().map(|count| *count as usize).collect();
            assert_eq!(format_vector(&kept), vector);
        }
    }
}

#[test]
fn a_receive_has_a_higher_timestamp_than_its_send() {
    let world = run(&Scenario::default());
    let events = &world.event_log().events;
    let mut stamps = LogicalTime::default();
    stamps.update(events, world.nodes());
    assert!(stamps.is_complete());
    for event in events {
        if let EventKind::Delivered(transit) = &event.kind {
            let sent = stamps.number(transit.from, event.cause);
            assert!(sent < stamps.number(event.node, event.id));
        }
    }
    let mut late = LogicalTime::default();
    late.update(&events[5..], world.nodes());
    assert!(!late.is_complete());
}
