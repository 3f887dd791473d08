//! Tests that the headline and the outcome's reason count the same voters, and that fault
//! assumptions follow only the faults that had an effect.

use quorumscope_engine::analysis::voters::{best_roll, lacks_quorum};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_systems as systems;
use quorumscope_testkit::{broken, read, report_on, run};
use serde_json::{Value, json};

fn defaults() -> impl Iterator<Item = Scenario> {
    let specs = systems::ALL.iter().map(|system| system.spec);
    specs
        .filter(|spec| !spec.is_programmable())
        .map(Scenario::of)
}

fn scripted(scenario: &Scenario, script: &[Value]) -> Value {
    json!({"version": 1, "protocol": scenario.spec.name, "until_ms": 6000, "script": script})
}

fn traitor(node: u16, behaviour: &str) -> Value {
    json!({"do": "corrupt", "node": node, "behaviour": behaviour})
}

fn offers(scenario: &Scenario, behaviour: &str) -> bool {
    scenario
        .spec
        .behaviours
        .iter()
        .any(|offered| offered.name == behaviour)
}

/// Returns the two numbers of the first phrase like "3 of 7" in a text.
fn count(text: &str) -> Option<(u32, u32)> {
    let words = Vec::from_iter(text.split(' '));
    let mut counts = words.windows(3).filter(|pair| pair[1] == "of");
    counts.find_map(|count| count[0].parse().ok().zip(count[2].parse().ok()))
}

#[test]
fn the_headline_and_the_reason_count_the_same_voters() {
    let mut compared = 0;
    let mut differing = Vec::new();
    for scenario in defaults() {
        let voters = scenario.membership.count(0);
        let crashes = (voters / 2..voters).map(|node| json!({"do": "crash", "node": node}));
        let isolate = |node: u16| json!({"do": "isolate", "node": node});
        let mut others = vec![
            None,
            Some(isolate(0)),
            Some(isolate(scenario.total_nodes() - 1)),
        ];
        let behaviours = ["silent", "delay"]
            .into_iter()
            .filter(|behaviour| offers(&scenario, behaviour));
        others.extend(behaviours.map(|behaviour| Some(traitor(0, behaviour))));
        for other in others {
            let document = scripted(&scenario, &Vec::from_iter(crashes.clone().chain(other)));
            let alert = run(&read(&document))
                .visuals()
                .headline()
                .alert
                .unwrap_or_default()
                .full;
            let report = report_on(&document);
            let says = report["outcome"]["says"].as_str().unwrap_or_default();
            if report["outcome"]["kind"] == "no-quorum" && count(&alert).is_some() {
                compared += 1;
                if count(&alert) != count(says) {
                    differing.push(format!("{document}: {alert} / {says}"));
                }
            }
        }
    }
    assert!(differing.is_empty(), "{differing:#?}");
    assert!(compared >= 16, "{compared}");
}

#[test]
fn traitors_that_vote_do_not_stall_a_run() {
    for scenario in
        defaults().filter(|scenario| scenario.quorums().is_some() && offers(scenario, "replay"))
    {
        let script = Vec::from_iter((1..scenario.servers()).map(|node| traitor(node, "replay")));
        let world = run(&read(&scripted(&scenario, &script)));
        assert_eq!(
            world.visuals().headline().alert,
            None,
            "{}",
            scenario.spec.name
        );
    }
}

#[test]
fn a_traitor_is_no_message_loss() {
    for scenario in defaults().filter(|scenario| offers(scenario, "silent")) {
        let world = run(&read(&scripted(&scenario, &[traitor(0, "silent")])));
        let faults = FaultAssumptions::of(&*world);
        assert!(
            !faults.may_have(FaultEffect::Loss),
            "{}",
            scenario.spec.name
        );
    }
}

#[test]
fn an_idle_fault_changes_no_guarantee() {
    let idle = [json!({"do": "omit", "node": 0, "per_mille": 1, "at_ms": 5990})];
    for scenario in defaults() {
        let [with, without] =
            [&idle[..], &[]].map(|script| run(&read(&scripted(&scenario, script))));
        let faults = [&with, &without].map(|world| FaultAssumptions::of(&**world));
        for status in with.properties() {
            let [one, other] = faults
                .each_ref()
                .map(|assumptions| assumptions.guarantee(status.promise));
            assert_eq!(one, other, "{}", scenario.spec.name);
        }
    }
}

#[test]
fn a_healed_cut_of_one_message_kind_hides_no_later_partition() {
    let scenario = Scenario::default();
    let report = report_on(&scripted(&scenario, &[]));
    let kind = report["messages"]["sent"]
        .as_object()
        .unwrap()
        .keys()
        .next();
    let script = [
        json!({"do": "cut", "from": 0, "to": 1, "kinds": [kind]}),
        json!({"do": "heal", "at_ms": 100}),
        json!({"do": "isolate", "node": 1, "at_ms": 200}),
    ];
    let world = run(&read(&scripted(&scenario, &script)));
    assert!(lacks_quorum(&*world, &[NodeId(0), NodeId(1)], 2));
}

#[test]
fn the_majority_of_a_large_cluster_is_found_however_it_is_numbered() {
    let (few, many): (Vec<u16>, Vec<u16>) = (0..40).partition(|node| node % 3 == 0);
    let script = [json!({"do": "partition", "groups": [few, many]})];
    let world = run(&read(
        &json!({"nodes": 40, "until_ms": 1, "script": script}),
    ));
    let all = Vec::from_iter((0..40).map(NodeId));
    assert!(!lacks_quorum(&*world, &all, 26) && lacks_quorum(&*world, &all, 27));
    let roll = best_roll(&*world, vec![(all, 26)], None, false);
    assert_eq!(roll.map(|roll| roll.answering()), Some(26));
}

#[test]
fn traitors_added_to_a_live_run_are_checked_as_in_its_replay() {
    let mut false_replies = 0;
    for scenario in defaults() {
        let mut before = open(&read(&scripted(&scenario, &[])));
        before.run_until(Time(10_000), u64::MAX);
        for behaviour in scenario.spec.behaviours {
            // With so many traitors, a client can accept a result that no correct node has yet.
            let script = Vec::from_iter((0..scenario.servers().min(3)).map(|node| {
                json!({"at_ms": 20, "do": "corrupt", "node": node, "behaviour": behaviour.name})
            }));
            let document = scripted(&scenario, &script);
            // A behaviour may be for another role.
            let Ok(attacked) = Scenario::from_value(&document) else {
                continue;
            };
            let live = before.fork(attacked.script).expect("a fork");
            let [replay, live] = [open(live.scenario()), live].map(|mut world: Box<dyn World>| {
                world.run_until(Time(3_000_000), u64::MAX);
                (broken(&*world), world.trace_hash())
            });
            assert_eq!(live, replay, "{document}");
            false_replies += usize::from(live.0.contains(&"answer"));
        }
    }
    assert!(false_replies >= 3, "{false_replies}");
}
