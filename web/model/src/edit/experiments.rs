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
    use quorumscope_engine::model::spec::Spec;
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

    fn offers_repair_after_a_loss(spec: &'static Spec) -> bool {
        let mut document = Scenario::of(spec).to_value();
        document["script"] = serde_json::json!([{ "do": "cut", "kinds": [spec.kinds[0].name] }]);
        let offers = fitting(&Scenario::from_value(&document).unwrap());
        offers.iter().any(|offer| offer.title == "Heal the network")
    }

    #[test]
    fn lost_messages_get_a_repair_unless_the_loss_has_ended_the_exchange() {
        let specs = systems::ALL.iter().map(|system| system.spec);
        for spec in specs.filter(|spec| !spec.is_programmable()) {
            let is_offered = offers_repair_after_a_loss(spec);
            assert_eq!(is_offered, !spec.uses.one_exchange, "{}", spec.name);
        }
    }

    #[test]
    fn a_lost_messenger_gets_no_repair() {
        let armies = systems::find("armies").unwrap();
        assert!(!offers_repair_after_a_loss(armies));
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
