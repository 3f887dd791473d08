//! Reproduces figures 7 and 8 of the paper, entry by entry.

use super::{run, scenario};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, open};
use serde_json::json;

fn preset(name: &str) -> &'static Preset {
    find(name).expect("a preset")
}

/// Runs a scenario until `ms` milliseconds.
fn at(scenario: &Scenario, ms: u64) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time::ZERO + Span::from_ms(ms), u64::MAX);
    world
}

/// Returns the terms of the entries in a server's log.
fn log(world: &dyn World, server: u16) -> String {
    let log = world.details(NodeId(server)).log;
    log.iter().map(|cell| cell.round.to_string()).collect()
}

/// Returns the number of AppendEntries that each server rejected.
fn rejections(world: &dyn World) -> Vec<usize> {
    let events = &world.event_log().events;
    let refused = |server| {
        let refuses = |event: &&quorumscope_engine::trace::Event| {
            event.node == NodeId(server)
                && matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == "gap")
        };
        events.iter().filter(refuses).count()
    };
    (0..world.scenario().servers()).map(refused).collect()
}

#[test]
fn figure_7_rejections_match_log_divergence() {
    let plain = at(&preset("figure-7").scenario(), 900);
    assert_eq!(rejections(&*plain), [0, 1, 6, 0, 0, 5, 7]);
    let by_term = at(&preset("figure-7-by-terms").scenario(), 900);
    assert_eq!(rejections(&*by_term), [0, 1, 1, 0, 0, 2, 2]);
    for world in [plain, by_term] {
        // The extra entries of servers (c) and (d) conflict with no entry of the leader yet.
        let logs: Vec<String> = (0..7).map(|server| log(&*world, server)).collect();
        assert_eq!(logs[0], "1114455666");
        assert_eq!(
            (logs[3].as_str(), logs[4].as_str()),
            ("11144556666", "111445566677")
        );
        assert!(
            [1, 2, 5, 6].iter().all(|server| logs[*server] == logs[0]),
            "{logs:?}"
        );
    }
    let world = at(&preset("figure-7").scenario(), 1300);
    assert!((0..7).all(|server| log(&*world, server) == "11144556668"));
}

#[test]
fn figure_7_elects_only_up_to_date_candidates() {
    let votes = [5, 4, 2, 6, 7, 3, 1];
    for (server, expected) in (0..7).zip(votes) {
        let mut document = preset("figure-7").scenario().to_value();
        document["script"] = json!([{ "at_ms": 100, "do": "time-out", "node": server }]);
        let world = at(&quorumscope_testkit::read(&document), 200);
        let votes = world.event_log().events.iter().filter(|event| {
            let voted = |claim: &Claim| matches!(claim, Claim::Voted { candidate, .. } if *candidate == NodeId(server));
            matches!(&event.kind, EventKind::Claimed(claim) if voted(claim))
        });
        assert_eq!(votes.count(), expected, "server {server}");
        assert_eq!(
            world.summary(NodeId(server)).leads,
            expected > 3,
            "server {server}"
        );
    }
}

/// Returns the term of each server's entry at `index`, or `None` where the entry is missing.
fn entry(world: &dyn World, index: u64) -> Vec<Option<u32>> {
    let of = |server| {
        let log = world.details(NodeId(server)).log;
        log.iter()
            .find(|cell| cell.slot == index)
            .map(|cell| cell.round)
    };
    (0..world.scenario().servers()).map(of).collect()
}

#[test]
fn figure_8_loses_an_entry_that_was_on_a_majority() {
    let lost = preset("figure-8-overwritten").scenario();
    let world = at(&lost, 670);
    assert_eq!(
        entry(&*world, 2),
        [Some(2), Some(2), Some(2), None, Some(3)]
    );
    assert!((0..5).all(|server| world.summary(NodeId(server)).done <= 1));
    let world = at(&lost, 1500);
    assert_eq!(entry(&*world, 2)[1..], [Some(3); 4]);
}

#[test]
fn figure_8_keeps_it_once_an_entry_of_its_term_is_committed() {
    let kept = preset("figure-8-committed").scenario();
    let world = at(&kept, 740);
    assert_eq!(world.summary(NodeId(0)).done, 3);
    let world = at(&kept, 1500);
    assert_eq!(entry(&*world, 2)[..3], [Some(2); 3]);
    assert!(!world.summary(NodeId(4)).leads);
}

#[test]
fn a_server_starts_with_the_configured_state() {
    let fields = json!({ "nodes": 3, "until_ms": 100, "clients": 0,
        "settings": { "logs": [112, 11], "terms": [3, 2, 2], "votes": [2, -1, 1] } });
    let world = run(&fields);
    assert_eq!(log(&*world, 0), "112");
    assert_eq!(world.summary(NodeId(0)).round, 3);
    assert_eq!(world.details(NodeId(2)).fact("voted for"), Some("S1"));
    let _ = scenario(&fields);
}
