//! All that traitors who are played by hand could say is tried, with the same outcome as by tables.

use super::scenario;
use quorumscope_engine::analysis::adversary::{AdversarySearch, SearchOutcome};
use quorumscope_engine::world::{World, open};
use serde_json::{Value, json};

/// The run at the first question, with these traitors played by hand.
fn asked(fields: &Value, puppets: &[u16]) -> Box<dyn World> {
    let mut fields = fields.clone();
    let puppet = |node: &u16| json!({ "do": "corrupt", "node": node, "behaviour": "puppet" });
    fields["script"] = puppets.iter().map(puppet).collect();
    let mut world = open(&scenario(&fields));
    while world.awaited().is_empty() && world.step() {}
    world
}

fn tried(fields: &Value, puppets: &[u16]) -> SearchOutcome {
    let world = asked(fields, puppets);
    let mut trying = AdversarySearch::new(&*world).expect("somebody asks");
    trying.go_on(&mut || true);
    assert_eq!(trying.so_far().part, 1.0);
    trying.so_far()
}

#[test]
fn every_way_is_tried_once() {
    for (n, m, puppets, won, all) in [
        (4, 1, &[0][..], 0, 8),
        (4, 1, &[3], 0, 4),
        (4, 1, &[2, 3], 4, 16),
        (4, 1, &[0, 3], 8, 32),
        (3, 1, &[2], 1, 2),
        (5, 2, &[0, 4], 0, 8192),
    ] {
        let prospect = tried(&json!({ "nodes": n, "settings": { "m": m } }), puppets);
        assert_eq!(
            (prospect.won, prospect.tried),
            (won, all),
            "{n} with {puppets:?}"
        );
        assert!(prospect.over);
    }
}

#[test]
fn the_run_itself_goes_on_as_if_nothing_had_been_tried() {
    let world = asked(&json!({}), &[3]);
    let before = (world.events(), world.trace_hash(), world.awaited().len());
    let mut trying = AdversarySearch::new(&*world).expect("somebody asks");
    let mut slices = 2;
    trying.go_on(&mut || {
        slices -= 1;
        slices > 0
    });
    assert!(!trying.so_far().over && trying.so_far().part < 1.0);
    assert_eq!(
        (world.events(), world.trace_hash(), world.awaited().len()),
        before
    );
}
