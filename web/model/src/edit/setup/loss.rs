//! The message loss setting, stored as an `omit` action on all links for the whole run.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::actions;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::parameter::{Args, Value};
use quorumscope_engine::scenario::Scenario;

/// Returns the loss rate, per mille, that applies to all links for the whole run.
#[must_use]
pub fn loss(scenario: &Scenario) -> u16 {
    let action = scenario.script.iter().find(|action| is_loss(action));
    action.map_or(0, |action| {
        // Without a rate, the action loses every message.
        action.args.number("per_mille").unwrap_or(1000) as u16
    })
}

/// Returns the scenario with the given loss rate.
#[must_use]
pub fn with_loss(scenario: &Scenario, per_mille: u16) -> Scenario {
    let mut changed = scenario.clone();
    let index = changed.script.iter().position(is_loss);
    let index = index.unwrap_or(changed.script.len());
    changed.script.retain(|action| !is_loss(action));
    if let Some(action) = loss_action(per_mille) {
        changed
            .script
            .insert(index.min(changed.script.len()), action);
    }
    changed
}

/// Returns whether an action loses messages on every link, throughout the run.
#[must_use]
pub fn is_loss(action: &FaultInjection) -> bool {
    let only_rate = action
        .args
        .0
        .keys()
        .all(|parameter| *parameter == "per_mille");
    action.fault.name == names::OMIT
        && only_rate
        && action.at == Time::ZERO
        && action.until.is_none()
}

/// Returns the script action for a loss rate, or `None` for a rate of 0.
fn loss_action(per_mille: u16) -> Option<FaultInjection> {
    if per_mille == 0 {
        return None;
    }
    let mut args = Args::default();
    args.0.insert("per_mille", Value::Number(per_mille.into()));
    Some(FaultInjection::new(actions::find("omit")?, args))
}

#[cfg(test)]
mod tests {
    use super::super::{check, parse_actions, with_traitors};
    use super::*;
    use quorumscope_export::link::read_query;
    use serde_json::json;

    #[test]
    fn loss_setting_matches_the_url_parameter() {
        let (from_url, notices) = read_query(&[("loss".into(), "5".into())]);
        assert!(notices.is_empty());
        assert_eq!(loss(&from_url), 50);
        assert_eq!(with_loss(&Scenario::default(), 50), from_url);
        assert_eq!(with_loss(&from_url, 0), Scenario::default());
    }

    #[test]
    fn loss_is_updated_in_place_and_keeps_other_actions() {
        let mut scenario = with_loss(&with_traitors(&Scenario::default(), 1, "silent"), 10);
        let entry = json!({ "do": "omit", "node": 2, "per_mille": 900 });
        let more = parse_actions(&[entry], &scenario).unwrap();
        scenario.script.extend(more);
        let changed = with_loss(&scenario, 25);
        assert_eq!((loss(&scenario), loss(&changed)), (10, 25));
        assert_eq!(changed.script.len(), 3);
        assert_eq!(changed.script[2], scenario.script[2]);
        assert!(check(&changed).is_ok());
        assert_eq!(with_loss(&changed, 10), scenario);
    }
}
