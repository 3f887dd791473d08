//! The one-click experiments that fit a scenario.

pub(crate) mod changes;
pub(crate) mod moment;

use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::Presentation;

/// Up to three experiments. The recovery from the last fault comes last, so that the others keep their places.
pub fn fitting(scenario: &Scenario) -> Vec<&'static Experiment> {
    let presentation = Presentation::of(scenario);
    let fits = |experiment: &&Experiment| experiment.plan(scenario).is_some();
    let recovery = presentation.recoveries().iter().find(fits);
    let own = presentation.experiments().iter().filter(fits);
    own.take(3 - usize::from(recovery.is_some()))
        .chain(recovery)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::setup::{Field, with_nodes, with_traitors};
    use quorumscope_systems as systems;

    #[test]
    fn violations_and_bounds_are_worded_for_their_systems() {
        for system in systems::ALL {
            let spec = system.spec;
            for property in spec.properties {
                let text = spec.violation(property.name);
                assert!(!text.starts_with("No "), "{text}");
            }
            if let Some(bound) = systems::bound(&Scenario::of(spec)) {
                assert!(
                    bound.holds
                        && Field::primary(&Scenario::of(spec))
                            .iter()
                            .any(|it| it.name(spec) == bound.setting),
                    "{bound:?}"
                );
            }
        }
    }

    #[test]
    fn a_lost_message_that_nobody_sends_again_gets_no_repair() {
        for (system, kind, is_offered) in [("armies", "ack", false), ("pbft", "commit", true)] {
            let script = serde_json::json!([{ "do": "cut", "kinds": [kind] }]);
            let document = serde_json::json!({ "protocol": system, "script": script });
            let offers = fitting(&Scenario::from_value(&document).unwrap());
            let has_repair = offers.iter().any(|offer| offer.title == "Heal the network");
            assert_eq!(has_repair, is_offered, "{system}");
        }
    }

    #[test]
    fn the_byzantine_bound_changes_after_its_threshold() {
        for system in ["pbft", "generals"] {
            for (n, max) in [(3, 0), (4, 1), (6, 1), (7, 2)] {
                let scenario = with_nodes(&Scenario::of(systems::find(system).unwrap()), n);
                for f in [max, max + 1] {
                    let bound =
                        systems::bound(&with_traitors(&scenario, f as usize, "delay")).unwrap();
                    assert_eq!(
                        (bound.holds, bound.threshold),
                        (f == max, Some(max)),
                        "{bound:?}"
                    );
                }
            }
        }
    }
}
