//! Tests of causal cones.

use quorumscope_engine::analysis::causality::*;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::Event;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::open;

/// Returns whether a node takes part in the event.
fn at_node(what: &EventKind) -> bool {
    use EventKind::{ActionEnded, ActionStarted, Dropped, Violated};
    !matches!(
        what,
        Dropped(..) | ActionStarted(_) | ActionEnded(_) | Violated { .. }
    )
}

/// Returns the vector clock of each event, which counts how many events of each node it knows of.
fn vectors(events: &[Event], nodes: usize) -> Vec<Vec<usize>> {
    let mut now = vec![vec![0; nodes]; nodes];
    let mut all: Vec<Vec<usize>> = Vec::new();
    for event in events {
        let own = event.node.index();
        if at_node(&event.kind) {
            if matches!(event.kind, EventKind::Delivered(_)) {
                let sent = &all[event.cause as usize];
                let known = now[own].iter().zip(sent);
                now[own] = known.map(|(one, other)| *one.max(other)).collect();
            }
            now[own][own] += 1;
        }
        all.push(now[own].clone());
    }
    all
}

#[test]
fn causal_cones_match_vector_clocks() {
    let mut world = open(&Scenario::default());
    world.record(true);
    world.run_until(Time(400_000), u64::MAX);
    let events = &world.event_log().events;
    let nodes = world.nodes();
    let vectors = vectors(events, nodes);
    let before = |one: usize, other: usize| {
        let own = events[one].node.index();
        vectors[one][own] <= vectors[other][own]
    };
    for (at, event) in events.iter().enumerate().step_by(7) {
        let Some(cone) = cone(events, event.id, nodes) else {
            assert!(!at_node(&event.kind));
            continue;
        };
        for (other, one) in events.iter().enumerate() {
            if other == at || !at_node(&one.kind) {
                continue;
            }
            let side = match (before(other, at), before(at, other)) {
                (true, _) => 1,
                (_, true) => 2,
                _ => 0,
            };
            assert_eq!(cone.side(one), side, "{one:?} beside {event:?}");
        }
    }
}
