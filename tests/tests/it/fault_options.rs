//! An option of a fault acts as the reference says, or gets a warning.

use quorumscope_engine::analysis::no_effect::warnings;
use quorumscope_engine::replay::ignored;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome;
use quorumscope_systems::ALL;
use quorumscope_tests::{read, run, systems};
use serde_json::{Value, json};

fn reason(scenario: &Scenario) -> String {
    outcome::explain_blocking(&*run(scenario))
        .map(|outcome| outcome.text())
        .unwrap_or_default()
}

#[test]
fn corruption_without_a_checksum_is_delivered_or_else_called_loss() {
    for spec in ALL.iter().map(|system| system.spec) {
        let [with, without] = [true, false].map(|checksum| {
            read(
                &json!({ "protocol": spec.name, "until_ms": 10_000, "script": [
                { "do": "omit", "per_mille": 300, "cause": "corruption", "checksum": checksum }] }),
            )
        });
        let is_loss = run(&with).trace_hash() == run(&without).trace_hash();
        let is_warned = ignored::inputs(&without)
            .iter()
            .any(|input| input.path == "script[0].checksum");
        assert_eq!(is_loss, is_warned, "{}", spec.name);
        if is_loss {
            assert_eq!(reason(&with), reason(&without), "{}", spec.name);
        }
    }
}

#[test]
fn a_slow_cpu_lengthens_the_processing_time_or_gets_a_warning() {
    for spec in systems().into_iter().filter(|system| !system.uses.work) {
        let slowed = |processing_ms: u32, per_mille: u32| {
            run(&read(
                &json!({ "protocol": spec.name, "processing_ms": processing_ms,
                "script": [{ "do": "weaken", "node": 0, "per_mille": per_mille },
                    { "do": "weaken", "node": 1, "per_mille": per_mille }] }),
            ))
        };
        assert_eq!(warnings(&*slowed(0, 500)).len(), 2, "{}", spec.name);
        assert_ne!(
            slowed(1, 500).trace_hash(),
            slowed(1, 1000).trace_hash(),
            "{}",
            spec.name
        );
    }
}

#[test]
fn a_pattern_names_a_message_without_its_number() {
    let document = |action: &Value| {
        json!({ "script": [
        { "do": "corrupt", "node": 0, "behaviour": "puppet" }, action] })
    };
    for mut action in [
        json!({ "at_ms": 1, "do": "tamper", "to": 0, "how": "drop", "kinds": ["request"] }),
        json!({ "at_ms": 100, "do": "dictate", "to": 1, "choice": "withhold", "kinds": ["pre-prepare"] }),
    ] {
        let world = run(&read(&document(&action)));
        assert!(
            warnings(&*world).iter().all(|(index, _)| *index == 0),
            "{action}"
        );
        action.as_object_mut().unwrap().remove("kinds");
        assert_eq!(
            Scenario::from_value(&document(&action)).unwrap_err().path,
            "script[1].message"
        );
    }
}

#[test]
fn the_reason_says_when_twins_only_withhold() {
    for (node, withholds) in [(3, true), (0, false)] {
        let says = reason(&read(&json!({ "clients": 2, "script": [
            { "do": "corrupt", "node": node, "behaviour": "two-faced", "split_clients": true }] })));
        assert_eq!(says.contains("only withheld"), withholds, "{says}");
    }
}
