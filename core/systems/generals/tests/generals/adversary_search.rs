//! The adversary search over traitors' choices agrees with the enumeration of strategy tables.

use super::scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_exploration::adversary::{AdversarySearch, SearchOutcome};
use serde_json::{Value, json};

/// Runs until one of the `puppets` (user-controlled traitors) first awaits a choice.
fn at_first_choice(fields: &Value, puppets: &[u16]) -> Box<dyn World> {
    let mut fields = fields.clone();
    let puppet = |node: &u16| json!({ "do": "corrupt", "node": node, "behaviour": "puppet" });
    fields["script"] = puppets.iter().map(puppet).collect();
    let mut world = open(&scenario(&fields));
    while world.awaited().is_empty() && world.step() {}
    world
}

fn search_all(fields: &Value, puppets: &[u16]) -> SearchOutcome {
    let world = at_first_choice(fields, puppets);
    let mut search = AdversarySearch::new(&*world).expect("somebody asks");
    search.resume(&mut || true);
    assert_eq!(search.outcome().explored_fraction, 1.0);
    search.outcome()
}

#[test]
fn every_strategy_is_tried_once() {
    for (n, m, puppets, won, all) in [
        (4, 1, &[0][..], 0, 8),
        (4, 1, &[3], 0, 4),
        (4, 1, &[2, 3], 4, 16),
        (4, 1, &[0, 3], 8, 32),
        (3, 1, &[2], 1, 2),
        (5, 2, &[0, 4], 0, 8192),
    ] {
        let outcome = search_all(&json!({ "nodes": n, "settings": { "m": m } }), puppets);
        assert_eq!(
            (outcome.violating, outcome.tried),
            (won, all),
            "{n} with {puppets:?}"
        );
        assert!(outcome.finished);
    }
}

#[test]
fn the_search_leaves_the_run_unchanged() {
    let world = at_first_choice(&json!({}), &[3]);
    let before = (world.events(), world.trace_hash(), world.awaited().len());
    let mut search = AdversarySearch::new(&*world).expect("somebody asks");
    let mut slices = 2;
    search.resume(&mut || {
        slices -= 1;
        slices > 0
    });
    assert!(!search.outcome().finished && search.outcome().explored_fraction < 1.0);
    assert_eq!(
        (world.events(), world.trace_hash(), world.awaited().len()),
        before
    );
}
