//! Tests that faults are mapped to another system, or omitted with a reason.

use super::{Variation, VariedScenario, apply_variation};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::report::report;
use quorumscope_session::session::Session;
use quorumscope_systems as systems;
use quorumscope_systems::comparison::paired_with;
use quorumscope_systems::presets;
use serde_json::{Value, json};

fn on_system(document: &Value, system: &str) -> VariedScenario {
    let first = Scenario::from_value(document).expect("a scenario");
    apply_variation(&first, &Variation::System(system.into())).expect("a second run")
}

fn byzantine_scenario(protocol: &str, node: u16, behaviour: &str) -> Value {
    json!({ "protocol": protocol, "script": [{ "do": "corrupt", "node": node, "behaviour": behaviour }] })
}

/// The properties violated up to a time, and the number of completed requests.
fn outcome_at(scenario: &Scenario, until: Time) -> (Vec<&'static str>, u64) {
    let mut session = Session::open(scenario);
    session.advance(until, &mut || true);
    let present = session.present(quorumscope_engine::base::time::Span::ZERO);
    let violated = present.properties.iter().filter(|one| !one.holds());
    let names = violated.map(|one| one.promise.name).collect();
    (names, present.request_and_response_counts().1)
}

fn nodes(varied: &VariedScenario) -> Vec<u16> {
    let script = varied.scenario.script.iter();
    script
        .filter_map(|action| Some(action.args.node("node")?.0))
        .collect()
}

#[test]
fn an_equivocating_leader_becomes_an_equivocating_primary() {
    // Server 4 wins Raft's first election with this seed.
    let pbft = on_system(&byzantine_scenario("raft", 4, "two-stories"), "pbft");
    let behaviour = pbft.scenario.behaviour_of(NodeId(0), Time::ZERO);
    assert_eq!(behaviour, Some("two-faced"));
    assert_eq!((pbft.omitted.len(), pbft.adapted.len()), (0, 1));
    assert_eq!(outcome_at(&pbft.scenario, pbft.scenario.until), (vec![], 5));
}

#[test]
fn leader_only_behaviour_is_assigned_to_the_raft_leader() {
    for (behaviour, property) in [
        ("two-faced", "state-machine-safety"),
        ("corrupt-reply", "answer"),
    ] {
        for node in 0..4 {
            let raft = on_system(&byzantine_scenario("pbft", node, behaviour), "raft").scenario;
            let (violated, _) = outcome_at(&raft, raft.until);
            assert!(
                violated.contains(&property),
                "{behaviour} {node}: {violated:?}"
            );
        }
    }
}

#[test]
fn leader_maps_to_leader_and_node_mapping_is_stable() {
    let act = |at: u32, what: &str, node: u16| json!({ "at_ms": at, "do": what, "node": node });
    let script = [
        act(700, "silence", 0),
        act(710, "silence", 1),
        act(800, "crash", 4),
        act(5000, "restart", 4),
    ];
    let pbft = on_system(&json!({ "protocol": "raft", "script": script }), "pbft");
    assert_eq!(nodes(&pbft), [4, 1, 0, 0]);
    // A replica never maps to the load balancer or a client.
    let script = [act(0, "crash", 0), act(0, "crash", 4)];
    let service = on_system(&json!({ "script": script }), "service");
    assert_eq!(nodes(&service), [1, 5]);
}

#[test]
fn unsupported_actions_have_plain_reasons() {
    let of = |protocol: &str, action: Value| json!({ "protocol": protocol, "script": [action] });
    let cases = [
        (
            byzantine_scenario("raft", 4, "beats-only"),
            "no comparable Byzantine behaviour is modelled for pBFT",
        ),
        (
            of("raft", json!({ "do": "cut", "kinds": ["append"] })),
            "pBFT has no AppendEntries messages",
        ),
        (
            of("raft", json!({ "do": "time-out", "node": 1 })),
            "this fault does not apply to pBFT",
        ),
        (
            of("service", json!({ "do": "crash", "node": 0 })),
            "load balancer 0 has no counterpart in pBFT",
        ),
    ];
    for (document, reason) in cases {
        assert_eq!(
            on_system(&document, "pbft").omitted,
            [(0, reason.to_owned())]
        );
    }
}

#[test]
fn comparable_behaviours_exist_and_all_are_mapped_or_explained() {
    for spec in systems::known() {
        for lie in registry::system(spec.name).comparable().behaviours {
            assert!(spec.behaviour(lie.behaviour).is_some(), "{lie:?}");
        }
        for behaviour in spec.behaviours {
            let Ok(first) = Scenario::from_value(&byzantine_scenario(spec.name, 1, behaviour.name))
            else {
                continue;
            };
            for other in systems::LISTED.iter().map(|listed| listed.name) {
                let made = apply_variation(&first, &Variation::System(other.into())).unwrap();
                let traitors = made.scenario.byzantine_by(Time::ZERO).count();
                assert_eq!(traitors + made.omitted.len(), 1);
                let plain = |(_, reason): &(usize, String)| !reason.contains([':', '"', ';']);
                assert!(made.omitted.iter().all(plain), "{:?}", made.omitted);
            }
        }
    }
}

#[test]
fn the_paired_preset_breaks_raft_and_not_pbft_within_ten_seconds_of_play() {
    let name = "same-liar-raft-and-pbft";
    let raft = presets::find(name).unwrap().scenario();
    let other = Variation::System(paired_with(name).unwrap().into());
    let pbft = apply_variation(&raft, &other).unwrap();
    assert_eq!((pbft.omitted.len(), nodes(&pbft)), (0, vec![0]));
    // The page plays one message delay, 30 ms, per second.
    let soon = Time(300_000);
    assert!(outcome_at(&raft, soon).0.contains(&"state-machine-safety"));
    assert_eq!(outcome_at(&pbft.scenario, soon), (vec![], 1));
    assert_eq!(outcome_at(&pbft.scenario, raft.until), (vec![], 3));
}

fn paired(name: &str) -> Scenario {
    let first = presets::find(name).expect("a preset").scenario();
    let system = paired_with(name).expect("a second system");
    on_system(&first.canonical(), system).scenario
}

#[test]
fn raft_beside_multi_paxos_loses_its_leader_after_two_of_three_values() {
    let raft = paired("paxos-beside-raft");
    assert_eq!(outcome_at(&raft, Time(1_000_000)), (vec![], 2));
    assert_eq!(outcome_at(&raft, raft.until), (vec![], 3));
}

#[test]
fn paxos_beside_two_phase_commit_loses_its_first_proposer() {
    let paxos = paired("commit-beside-paxos");
    let crash = paxos
        .script
        .iter()
        .find(|action| action.fault.name == names::CRASH);
    assert_eq!(
        crash.and_then(|crash| crash.args.node("node")),
        Some(NodeId(3))
    );
    assert_eq!(outcome_at(&paxos, paxos.until).0, [""; 0]);
}

/// The report of a run up to `ms`.
fn report_at(scenario: &Scenario, ms: u64) -> Value {
    let mut session = Session::open(scenario);
    session.advance(Time(ms * 1000), &mut || true);
    session.reader().with_world(report)
}

#[test]
fn in_a_partition_a_crdt_stays_available_and_raft_stays_linearizable() {
    let name = "gossip-beside-raft";
    let crdt = presets::find(name).unwrap().scenario();
    let raft = paired(name);
    let values =
        |ms| [0, 1, 2].map(|node| report_at(&crdt, ms)["nodes"][node]["state"]["value"].take());
    assert_eq!(values(799), [1, 1, 2]);
    assert_eq!(values(2400), [3, 3, 3]);
    let script = &raft.canonical()["script"];
    assert_eq!(script[0]["groups"], json!([[0, 1, 3, 4], [2, 5]]));
    assert_eq!(outcome_at(&raft, Time(799_000)), (vec![], 1));
    assert_eq!(outcome_at(&raft, raft.until), (vec![], 2));
}

#[test]
fn in_a_partition_pbft_stops_and_the_miners_fork() {
    let name = "nakamoto-beside-pbft";
    let miners = presets::find(name).unwrap().scenario();
    let pbft = paired(name);
    let during = &report_at(&miners, 479)["metrics"];
    assert_eq!([&during["blocks"], &during["height"]], [7, 4]);
    assert_eq!(report_at(&miners, 600)["metrics"]["deepest_reorg"], 3);
    assert_eq!(outcome_at(&miners, miners.until).0, ["finality"]);
    for at in [79_000, 479_000] {
        assert_eq!(outcome_at(&pbft, Time(at)), (vec![], 1));
    }
    assert_eq!(outcome_at(&pbft, pbft.until), (vec![], 9));
}
