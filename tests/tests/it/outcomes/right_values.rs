//! Verdicts, causes and metrics of runs whose right values are known.

use super::evidence::at;
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome::{self, Cause, OutcomeKind};
use quorumscope_export::link;
use quorumscope_export::report::report;
use quorumscope_systems as systems;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

fn play(query: &str) -> Box<dyn World> {
    run(&link::open(query).expect(query).0)
}

fn election(script: &[Value]) -> Box<dyn World> {
    run(&read(
        &json!({ "protocol": "election", "nodes": 6, "script": script }),
    ))
}

fn first_violation(world: &dyn World) -> Option<&str> {
    let witness = world.properties()[0].witnesses.first()?;
    Some(&witness.says)
}

#[test]
fn the_causes_of_a_violation_alone_give_that_very_violation() {
    let mut violated = 0;
    for (first, second) in (0..6).flat_map(|first| (0..6).map(move |second| (first, second))) {
        let script = [at(200, "isolate", first), at(700, "isolate", second)];
        let world = election(&script);
        let Some(told) = first_violation(&*world).filter(|_| first != second) else {
            continue;
        };
        violated += 1;
        let outcome = outcome::explain_blocking(&*world).unwrap();
        let is_cause = |index: &usize| outcome.causes().contains(&Cause::Action(*index));
        let blamed = Vec::from_iter((0..2).filter(is_cause).map(|index| script[index].clone()));
        let alone = election(&blamed);
        assert_eq!(first_violation(&*alone), Some(told), "{script:?}");
    }
    assert!(violated >= 20, "{violated}");
}

#[test]
fn two_faults_of_which_either_suffices_are_both_causes() {
    let partition = json!({ "at_ms": 200, "do": "partition", "groups": [[0], [1, 2, 3, 4, 5]] });
    let duplicate = json!({ "at_ms": 5000, "do": "duplicate" });
    let world = election(&[at(200, "isolate", 0), partition, duplicate]);
    let outcome = outcome::explain_blocking(&*world).unwrap();
    assert_eq!(outcome.causes(), [Cause::Action(0), Cause::Action(1)]);
}

#[test]
fn interactive_consistency_is_judged_entry_by_entry() {
    let settings = json!({ "commanders": "each", "starts": [0, 1, 2] });
    let world = run(&read(
        &json!({ "protocol": "generals", "settings": settings }),
    ));
    assert_eq!(metric(&*world, "fooled"), 0.0);
    assert_eq!(report(&*world)["metrics"]["retreat"], Value::Null);
    assert_eq!(
        outcome::explain_blocking(&*world).unwrap().text(),
        "Generals 0, 1, 2 and 3 hold the same vector: ATTACK, ATTACK, ATTACK, RETREAT."
    );
    let world = play("?preset=each-commands-in-turn");
    assert_eq!(metric(&*world, "fooled"), 0.0);
    let says = outcome::explain_blocking(&*world).unwrap().text();
    assert!(says.contains("ATTACK, RETREAT, ATTACK, RETREAT"), "{says}");
}

#[test]
fn a_general_who_is_misled_under_an_early_commander_counts() {
    let world = run(&read(&json!({ "protocol": "generals", "nodes": 3,
        "settings": { "commanders": "each", "starts": [0], "m": 1 },
        "script": [{ "do": "corrupt", "node": 2, "behaviour": "flip" }] })));
    assert_eq!(metric(&*world, "fooled"), 1.0);
}

#[test]
fn a_property_that_withstands_its_attack_holds() {
    let status = |query| {
        let report = report(&*play(query));
        let mut all = report["properties"].as_array().unwrap().iter();
        all.find(|property| property["name"] == "unmoved").unwrap()["status"].clone()
    };
    assert_eq!(status("?attack=false-view-change"), "holds");
    assert_eq!(status("?n=7&f=2&attack=false-view-change"), "holds");
    assert_ne!(status("?attack=silent"), "holds");
}

#[test]
fn random_crashes_that_never_come_have_no_effect() {
    let world = play("?preset=seldom-and-long");
    assert_eq!(outcome::kind_of(&*world), OutcomeKind::NotAttacked);
    for spec in systems::known() {
        for (mttf_ms, strikes) in [(1_000_000_000, false), (1, true)] {
            let wear = json!({ "do": "wear", "node": 0, "mttf_ms": mttf_ms, "mttr_ms": 1000 });
            let document = json!({ "protocol": spec.name, "script": [wear] });
            let world = run(&read(&document));
            let expected = (!strikes).then_some("No effect: no node crashed.");
            let warning = no_effect::warning(&*world, 0);
            assert_eq!(warning.as_deref(), expected, "{}", spec.name);
            let is_tolerated = outcome::kind_of(&*world) == OutcomeKind::Tolerated;
            assert!(strikes || !is_tolerated, "{}", spec.name);
        }
    }
}

#[test]
fn work_that_waits_for_a_held_message_is_not_tolerated() {
    for (system, node, at_ms) in [("mutex", 0, 30), ("mutex", 0, 124), ("snapshot", 1, 30)] {
        let isolation = json!({ "at_ms": at_ms, "do": "isolate", "node": node, "hold": true });
        for fault in [at(at_ms, "pause", node), isolation] {
            let document = json!({ "protocol": system, "script": [fault] });
            let kind = outcome::kind_of(&*run(&read(&document)));
            assert_eq!(kind, OutcomeKind::Unguaranteed, "{document}");
        }
    }
}
