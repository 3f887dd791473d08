//! Keeps the data type of a gossip scenario, its scripted updates and its removed rule consistent.

use quorumscope_core::engine::model::knob::{Args, Value};
use quorumscope_core::engine::model::removable;
use quorumscope_core::engine::scenario::Scenario;

const SETTING: &str = "data_type";

/// Adapts the rest of a scenario to the field `edited`. Removing a rule selects its data type;
/// selecting another data type restores the rule.
pub(super) fn reconcile(scenario: &mut Scenario, edited: &str) {
    let (spec, settings) = (scenario.spec, &mut scenario.settings);
    if spec.name != "gossip" || ![SETTING, removable::SETTING].contains(&edited) {
        return;
    }
    let owner = removable::removed(settings).map(|rule| match rule {
        "no-tie-break" => "lww-register",
        "no-tombstones" => "or-set",
        _ if settings.name(SETTING) == Some("pn-counter") => "pn-counter",
        _ => "g-counter",
    });
    if owner.is_some() && owner != settings.name(SETTING) {
        *settings = match edited {
            SETTING => spec.with(settings, removable::SETTING, None),
            _ => spec.with(settings, SETTING, owner.map(Value::Name)),
        };
    }
    for action in &mut scenario.script {
        if action.fault.name == "update" {
            convert(&mut action.args, settings.name(SETTING));
        }
    }
}

/// Turns an update into the closest operation of a data type.
fn convert(update: &mut Args, data_type: Option<&str>) {
    let (grow, shrink, unused) = match data_type {
        Some("pn-counter") => ("increment", "decrement", "value"),
        Some("lww-register") => ("assign", "assign", "amount"),
        Some("or-set" | "naive-set") => ("add", "remove", "amount"),
        _ => ("increment", "increment", "value"),
    };
    update.0.remove(unused);
    let operation = match update.name("op") {
        Some("decrement" | "remove") => shrink,
        Some(_) => grow,
        None => return,
    };
    update.0.insert("op", Value::Name(operation));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::rules;
    use crate::edit::setup::{check, reconciled};
    use quorumscope_core::systems::{presets, presets_of, removable_rules};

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
        let operations: Vec<_> = script.iter().filter_map(|it| it.args.name("op")).collect();
        assert_eq!(operations, ["increment", "increment", "decrement"]);
        for preset in presets_of("gossip") {
            for name in [
                "g-counter",
                "pn-counter",
                "lww-register",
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
        for rule in removable_rules("gossip") {
            let broken = edited(set.clone(), removable::SETTING, rule.name);
            let challenge = rules::challenge(set.spec, rule).unwrap();
            assert_eq!(
                broken.settings.name(SETTING),
                challenge.settings.name(SETTING)
            );
            assert_eq!(edited(broken, SETTING, "naive-set").settings, set.settings);
        }
    }
}
