//! Builds the menu of Byzantine behaviours: the system's leading attacks first, then the rest
//! grouped by their effect on messages.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::{Behaviour, Scope};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::network::{ByzantineAct, ByzantinePlan};
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_systems::attack::leading;

/// Returns the behaviours of servers in menu order, each with its heading. The leading behaviours
/// have an empty heading.
#[must_use]
pub fn behaviour_menu(scenario: &Scenario) -> Vec<(&'static str, &'static Behaviour)> {
    let spec = scenario.spec;
    let mut menu = Vec::new();
    let leading_names = leading(spec);
    for name in leading_names {
        menu.extend(spec.behaviour(name).map(|behaviour| ("", behaviour)));
    }
    for &behaviour in spec.behaviours {
        if behaviour.by != NodeFilter::Requesting && !leading_names.contains(&behaviour.name) {
            let heading = behaviour_category(behaviour, scenario);
            // Insert the behaviour after the last one with the same heading, or else start a new
            // group at the end.
            let last_with_heading = menu.iter().rposition(|(other, _)| *other == heading);
            menu.insert(
                last_with_heading.map_or(menu.len(), |index| index + 1),
                (heading, behaviour),
            );
        }
    }
    menu
}

/// Returns the heading under which a behaviour is listed, judged by the first rule of its plan.
fn behaviour_category(behaviour: &Behaviour, scenario: &Scenario) -> &'static str {
    let args = Args::default();
    let plan = (behaviour.plan)(&Scope {
        args: &args,
        action_index: 0,
        membership: &scenario.membership,
        now: Time::ZERO,
        spec: scenario.spec,
    });
    match plan.rules.first().map(|rule| rule.act) {
        Some(ByzantineAct::Withhold) => t!("Stays silent"),
        Some(ByzantineAct::Delay(_) | ByzantineAct::Replay(_)) => t!("Delays or replays"),
        Some(ByzantineAct::Await) => t!("You decide"),
        None if plan.ignores.is_some() => t!("Stays silent"),
        None if plan == ByzantinePlan::default() => t!("Follows its own strategy"),
        _ => t!("Sends false messages"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_menu_starts_with_its_leading_behaviours_and_has_each_heading_once() {
        for spec in quorumscope_systems::known() {
            let menu = behaviour_menu(&Scenario::of(spec));
            let plain = menu.iter().take_while(|entry| entry.0.is_empty());
            assert!(plain.map(|entry| &entry.1.name).eq(leading(spec)));
            let of_servers = spec
                .behaviours
                .iter()
                .filter(|behaviour| behaviour.by != NodeFilter::Requesting);
            assert_eq!(menu.len(), of_servers.count());
            let groups: Vec<_> = menu
                .chunk_by(|a, b| a.0 == b.0)
                .map(|group| group[0].0)
                .collect();
            assert!((0..groups.len()).all(|at| !groups[..at].contains(&groups[at])));
        }
    }

    #[test]
    fn distinguishes_false_messages_silence_and_delays() {
        let scenario = Scenario::default();
        let of = |name| {
            behaviour_category(
                scenario.spec.behaviour(name).expect("a behaviour"),
                &scenario,
            )
        };
        for name in [
            "two-faced",
            "double-vote",
            "lying-new-view",
            "false-view-change",
        ] {
            assert_eq!(of(name), "Sends false messages", "{name}");
        }
        for name in ["silent", "withhold", "ignored-client"] {
            assert_eq!(of(name), "Stays silent", "{name}");
        }
        for name in ["delay", "slow-primary", "replay"] {
            assert_eq!(of(name), "Delays or replays", "{name}");
        }
    }
}
