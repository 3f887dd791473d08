//! References such as "leader" resolve when their action runs, and stay symbolic in the document.

use super::{document, played};
use quorumscope_engine::analysis::space_time::{Marker, MarkerKind};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::fault::sentence;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::world::{World, open};
use quorumscope_export::link::{LinkExtras, decode, encode};
use quorumscope_export::report::report;
use quorumscope_export::{Stretch, export, find};
use quorumscope_systems::comparison::{Carried, carry_over};
use quorumscope_tests::{finish, read, replicas, run, systems};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Returns the leader just before an instant, found without any reference.
fn leader_at(document: &Value, ms: u64) -> u16 {
    let mut world = open(&read(document));
    world.run_until(Time(ms * 1000 - 1), u64::MAX);
    let leads = |node: &NodeId| world.node_status(*node).up && world.summary(*node).leads;
    let leaders = replicas(world.as_ref()).filter(leads);
    let leader = leaders.max_by_key(|node| world.summary(*node).round);
    leader.expect("some node leads").0
}

/// Returns a run's report without the scenario.
fn outcome(world: &dyn World) -> Value {
    let mut report = report(world);
    report["scenario"].take();
    report
}

fn describe(world: &dyn World, index: usize) -> String {
    let scenario = world.scenario();
    sentence(&scenario.script[index], scenario, None, false).text
}

fn two_crashes() -> Value {
    json!([{ "at_ms": 2000, "do": "crash", "node": "leader" },
        { "at_ms": 5000, "do": "crash", "node": "leader" }])
}

#[test]
fn a_reference_gives_the_same_run_as_its_node_number() {
    let script = |leader: Value, follower: Value, crashed: Value| {
        json!([{ "at_ms": 2000, "do": "slow", "from": follower, "extra_ms": 30 },
            { "at_ms": 2000, "do": "isolate", "node": leader, "until_ms": 2100 },
            { "at_ms": 2000, "do": "crash", "node": leader },
            { "at_ms": 5000, "do": "restart", "node": crashed }])
    };
    let mut leaders = BTreeSet::new();
    for protocol in ["raft", "pbft", "hadoop"] {
        for seed in 1..=6 {
            let with = |script: Value| {
                let mut document = document(protocol, &script);
                document["seed"] = seed.into();
                document
            };
            let leader = leader_at(&with(json!([])), 2000);
            leaders.insert(leader);
            let follower = u16::from(leader == 0);
            let words = script("Primary".into(), "backup".into(), "crashed".into());
            let numbers = script(leader.into(), follower.into(), leader.into());
            let [words, numbers] = [words, numbers].map(|script| run(&read(&with(script))));
            assert_eq!(outcome(words.as_ref()), outcome(numbers.as_ref()));
        }
    }
    assert!(leaders.len() > 2, "{leaders:?}");
}

#[test]
fn assumptions_count_the_bound_nodes() {
    let assumed = |world: Box<dyn World>| FaultAssumptions::of(world.as_ref());
    assert_eq!(assumed(played("raft", &two_crashes())).down, 2);
    let lie =
        |at: u64| json!({ "at_ms": at, "do": "corrupt", "node": "leader", "behaviour": "silent" });
    let world = played("pbft", &json!([lie(100), lie(6000)]));
    let byzantine: Vec<NodeId> = world.scenario().byzantine_by(Time::NEVER).collect();
    assert_eq!(byzantine, [NodeId(0), NodeId(1)]);
    assert_eq!(assumed(world).byzantine, 2);
}

#[test]
fn without_a_leader_no_node_is_affected() {
    let script = json!([{ "do": "corrupt", "node": "leader", "behaviour": "silent" },
        { "do": "isolate", "node": "leader", "until_ms": 3000 }]);
    let [with, without] = [script, json!([])].map(|script| played("raft", &script));
    let assumed = |world: &dyn World| FaultAssumptions::of(world);
    assert_eq!(assumed(with.as_ref()), assumed(without.as_ref()));
    for part in ["messages", "servers", "properties"] {
        assert_eq!(report(with.as_ref())[part], report(without.as_ref())[part]);
    }
    assert_eq!(with.event_log().no_effect.len(), 2);
}

#[test]
fn binding_changes_neither_the_scenario_nor_its_link() {
    let scenario = read(&document("raft", &two_crashes()));
    let before = open(&scenario);
    assert_eq!(describe(before.as_ref(), 0), "The leader crashes.");
    let world = run(&scenario);
    assert_eq!(
        describe(world.as_ref(), 0),
        "The leader (server 4) crashes."
    );
    let bound = world.scenario();
    assert_eq!(*bound, scenario);
    assert_eq!(bound.canonical()["script"], two_crashes());
    let (linked, _) = decode(&encode(bound, &LinkExtras::default())).unwrap();
    assert_eq!(linked, scenario);
    for seed in 2..6 {
        let hash = |of: &Scenario| run(&Scenario { seed, ..of.clone() }).trace_hash();
        assert_eq!(hash(bound), hash(&scenario));
    }
}

#[test]
fn replay_binds_the_same_and_a_fork_binds_anew() {
    let scenario = read(&document("raft", &two_crashes()));
    let mut world = open(&scenario);
    world.run_until(Time(1_000_000), u64::MAX);
    let early = world.save();
    world.run_until(Time(4_000_000), u64::MAX);
    let late = world.save();
    finish(world.as_mut());
    let straight = report(world.as_ref());
    for snapshot in [&early, &late] {
        world.load(snapshot);
        let at_ms = snapshot.at.ms() + 1.0;
        let more = json!({ "at_ms": at_ms, "do": "crash", "node": "leader" });
        let more = action_from_value(&more, &scenario, "").unwrap();
        let mut fork = world.fork(vec![more]).unwrap();
        assert!(!fork.scenario().script[1].is_resolved());
        finish(fork.as_mut());
        let anew = run(fork.scenario());
        assert_eq!(report(fork.as_ref()), report(anew.as_ref()));
        assert_eq!(describe(fork.as_ref(), 0), describe(anew.as_ref(), 0));
        assert_ne!(describe(fork.as_ref(), 1), describe(world.as_ref(), 1));
        world.record(true);
        finish(world.as_mut());
        assert_eq!(report(world.as_ref()), straight);
    }
}

#[test]
fn each_node_of_a_partition_is_in_one_group() {
    let part = |groups: Value| {
        let action =
            json!({ "at_ms": 2000, "do": "partition", "groups": groups, "until_ms": 5000 });
        played("raft", &json!([action]))
    };
    let typed = part(json!([[4, 0], [1, 2, 3]])).trace_hash();
    let twice = part(json!([["leader", 0], [1, 2, 3, 4]]));
    assert_eq!(twice.trace_hash(), typed);
    assert_eq!(
        describe(twice.as_ref(), 0),
        "The network is partitioned: the leader (server 4) and server 0 | servers 1, 2 and 3."
    );
    assert_eq!(
        part(json!([["leader", 0], ["followers"]])).trace_hash(),
        typed
    );
    assert_eq!(
        part(json!([["leader", "follower"], ["servers"]])).trace_hash(),
        typed
    );
}

#[test]
fn isolation_and_a_single_group_cut_a_node_off_from_all_others() {
    let sent = |mut action: Value| {
        (action["at_ms"], action["until_ms"]) = (2000.into(), 5000.into());
        report(played("raft", &json!([action])).as_ref())["messages"].take()
    };
    let typed = sent(json!({ "do": "partition", "groups": [[4], [0, 1, 2, 3, 5]] }));
    assert!(typed["dropped"]["partition"].as_u64() > Some(0));
    assert_eq!(sent(json!({ "do": "isolate", "node": "leader" })), typed);
    assert_eq!(sent(json!({ "do": "partition", "groups": [[4]] })), typed);
    let held = sent(json!({ "do": "isolate", "node": 4, "hold": true }));
    assert!(held["dropped"]["partition"].as_u64() <= Some(0));
}

#[test]
fn a_reference_carries_over_to_a_system_that_has_it() {
    for from in systems()
        .iter()
        .filter(|system| system.words.leads.is_some())
    {
        let document = json!({ "protocol": from.name, "until_ms": 8000, "script": two_crashes() });
        let world = run(&read(&document));
        for to in systems() {
            let carried = carry_over(world.scenario(), &mut Scenario::of(to));
            assert_eq!(
                carried[0] == Carried::Same,
                to.words.leads.is_some(),
                "{} to {}",
                from.name,
                to.name
            );
        }
    }
}

#[test]
fn a_byzantine_primary_carries_over_to_the_first_leader_of_raft() {
    let script = json!([{ "do": "corrupt", "node": "primary", "behaviour": "silent" }]);
    let mut raft = read(&json!({ "protocol": "raft" }));
    carry_over(&read(&json!({ "script": script })), &mut raft);
    assert_eq!(raft.byzantine_by(raft.until).count(), 1);
}

#[test]
fn diagrams_omit_an_action_that_found_no_node() {
    let diagram = |at_ms: u32| {
        let script = json!([{ "at_ms": at_ms, "do": "crash", "node": "leader" }]);
        let mut world = open(&read(
            &json!({ "protocol": "raft", "until_ms": 1100, "script": script }),
        ));
        world.record(true);
        finish(world.as_mut());
        let mut events = world.event_log().events.iter();
        events.any(|event| {
            Marker::of(event, world.scenario()).is_some_and(|sign| sign.kind == MarkerKind::Action)
        })
    };
    assert_eq!((diagram(100), diagram(1000)), (false, true));
}

#[test]
fn no_export_shows_a_placeholder() {
    let script = json!([{ "do": "crash", "node": "leader" },
        { "at_ms": 5, "do": "restart", "node": "crashed" },
        { "at_ms": 900, "do": "isolate", "node": "leader", "until_ms": 1000 }]);
    let mut world = open(&read(
        &json!({ "protocol": "raft", "until_ms": 1100, "script": script }),
    ));
    world.record(true);
    finish(world.as_mut());
    for name in ["svg", "mermaid", "tikz", "events-csv", "shiviz", "trace"] {
        let written = export(find(name).unwrap(), world.as_ref(), Stretch::ALL).unwrap();
        let mut numbers = written.split(|sign: char| !sign.is_ascii_digit());
        assert!(
            numbers.all(|number| !["65535", "65533"].contains(&number)),
            "{name}"
        );
    }
}

#[test]
fn an_action_that_must_act_waits_for_the_leader_and_keeps_its_written_times() {
    let script = json!([{ "at_ms": 1, "do": "crash", "node": "leader", "must_act": true },
        { "at_ms": 11, "do": "restart", "node": "crashed", "must_act": true },
        { "at_ms": 21, "until_ms": 521, "do": "isolate", "node": "leader", "must_act": true }]);
    let scenario = read(&document("raft", &script));
    let mut world = open(&scenario);
    world.run_until(Time(30_000), u64::MAX);
    assert!(world.begun_actions().is_empty());
    let waiting = world.save();
    finish(world.as_mut());
    let straight = report(world.as_ref());
    let bound = world.scenario().clone();
    let [crash, restart, isolation] = &bound.script[..] else {
        panic!("three actions");
    };
    assert!(world.begun_actions().iter().all(|begun| begun.has_acted));
    assert_eq!(restart.at.since(crash.at).0, 10_000);
    assert_eq!(restart.subjects(), crash.subjects());
    assert_eq!(isolation.until.unwrap().since(isolation.at).0, 500_000);
    assert_eq!((&bound, &bound.canonical()["script"]), (&scenario, &script));
    // Replays, forks and single steps find the same instants.
    world.load(&waiting);
    let mut fork = world.fork(Vec::new()).unwrap();
    while fork.step() {}
    world.record(true);
    finish(world.as_mut());
    for replay in [&world, &fork, &run(&bound)] {
        assert_eq!(replay.trace_hash(), run(&scenario).trace_hash());
    }
    assert_eq!(report(world.as_ref()), straight);
}
