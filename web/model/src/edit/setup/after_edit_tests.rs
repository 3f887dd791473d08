//! Tests that a system can adapt a scenario after an edit, with the data types of gossip.

use crate::edit::rules;
use crate::edit::setup::{check, reconciled};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::removable;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::presets;

const SETTING: &str = "data_type";

fn edited(mut scenario: Scenario, field: &'static str, value: &'static str) -> Scenario {
    let value = Some(Value::Name(value));
    scenario.settings = scenario.spec.with(&scenario.settings, field, value);
    let scenario = reconciled(scenario, field);
    check(&scenario).unwrap();
    scenario
}

#[test]
fn every_preset_takes_every_data_type() {
    let set = presets::find("gossip-naive-set").unwrap().scenario();
    let script = edited(set, SETTING, "pn-counter").script;
    let operations: Vec<_> = script
        .iter()
        .filter_map(|action| action.args.name("op"))
        .collect();
    assert_eq!(operations, ["increment", "increment", "decrement"]);
    for preset in registry::system("gossip").presets() {
        for name in [
            "g-counter",
            "pn-counter",
            "lww-register",
            "mv-register",
            "or-set",
            "naive-set",
        ] {
            let changed = edited(preset.scenario(), SETTING, name);
            assert_eq!(changed.settings.name(SETTING), Some(name));
        }
    }
}

#[test]
fn a_removed_rule_comes_and_goes_with_its_data_type() {
    let set = presets::find("gossip-naive-set").unwrap().scenario();
    for rule in registry::system("gossip").removable() {
        let broken = edited(set.clone(), removable::SETTING, rule.name);
        let challenge = rules::challenge(set.spec, rule).unwrap();
        assert_eq!(
            broken.settings.name(SETTING),
            challenge.settings.name(SETTING)
        );
        assert_eq!(edited(broken, SETTING, "naive-set").settings, set.settings);
    }
}
