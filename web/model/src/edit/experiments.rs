//! Chooses the one-click experiments that the page offers for a scenario.
//!
//! An experiment either starts the run over with other settings, or injects an action into the
//! current run. Only experiments that can take effect in the scenario are offered.

pub(crate) mod changes;
pub(crate) mod moment;

use quorumscope_engine::declarations::experiment::{Experiment, Plan, has_leader};
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::session::trial::comes_to;
use quorumscope_systems::Presentation;

/// Returns up to three experiments that fit the scenario. The recovery from the last fault comes
/// last, so that the others keep their places.
///
/// An experiment that starts over must give a run that sends messages and reaches the state that
/// the experiment waits for, such as a violation. A fault of the leader needs a run that has a
/// leader at some time.
pub fn fitting(scenario: &Scenario) -> Vec<&'static Experiment> {
    offered(scenario).collect()
}

/// Returns the experiments of [`fitting`] lazily, for a caller that needs only the first.
pub fn offered(scenario: &Scenario) -> impl Iterator<Item = &'static Experiment> {
    let presentation = Presentation::of(scenario);
    let fits = move |experiment: &&Experiment| match experiment.plan(scenario) {
        Some(Plan::Rerun(run)) => comes_to(&run, &|world| {
            world.stats().total_sent() > 0 && (experiment.ready)(world)
        }),
        Some(Plan::Inject(action)) if action["node"] == "leader" => comes_to(scenario, &has_leader),
        plan => plan.is_some(),
    };
    let recovery = presentation.recoveries().iter().find(fits);
    let experiments = presentation.experiments().iter().filter(fits);
    // The recovery, if there is one, takes the last of the three places.
    experiments
        .take(3 - usize::from(recovery.is_some()))
        .chain(recovery)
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
                            .any(|field| field.name(spec) == bound.setting),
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
    fn the_two_generals_get_no_repair_of_lost_messages() {
        let spec = systems::find("armies").unwrap();
        assert!(!offers_repair_after_a_loss(spec));
    }

    #[test]
    fn lost_messages_get_a_repair_in_all_systems_but_one() {
        let specs = systems::ALL.iter().map(|system| system.spec);
        let without =
            specs.filter(|spec| !spec.is_programmable() && !offers_repair_after_a_loss(spec));
        let names = Vec::from_iter(without.map(|spec| spec.name));
        assert_eq!(names.len(), 1, "{names:?}");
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
