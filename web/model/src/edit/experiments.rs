//! The one-click experiments that fit a scenario.

pub(crate) mod changes;
pub(crate) mod moment;

use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::experiment::{Experiment, Plan, has_leader};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_systems::Presentation;

/// The steps of a trial run between two looks at it, and the most looks. Every change of the run pays
/// for the trials of its buttons, so they are short.
const TRIAL_SLICE: u64 = 20;
const MAX_TRIAL_SLICES: u32 = 500;

/// Up to three experiments. The recovery from the last fault comes last, so that the others keep their places.
///
/// An experiment that starts over must give a run with messages, which comes to the state that it
/// waits for, such as a violation. A fault of the leader needs a run that has one at some time.
pub fn fitting(scenario: &Scenario) -> Vec<&'static Experiment> {
    offered(scenario).collect()
}

/// The same one by one, for a caller that needs only the first.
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
    let own = presentation.experiments().iter().filter(fits);
    own.take(3 - usize::from(recovery.is_some()))
        .chain(recovery)
}

/// Whether a run comes to a `wanted` state, or is too long to find that out.
fn comes_to(run: &Scenario, wanted: &dyn Fn(&dyn World) -> bool) -> bool {
    let mut world = open(run);
    let mut is_over = false;
    for _ in 0..MAX_TRIAL_SLICES {
        let is_there = wanted(&*world);
        if is_there || is_over {
            return is_there;
        }
        is_over = world.run_until(Time::NEVER, TRIAL_SLICE);
    }
    true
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
    fn lost_messages_get_a_repair_everywhere_but_among_the_two_generals() {
        let specs = systems::ALL.iter().map(|system| system.spec);
        let without =
            specs.filter(|spec| !spec.is_programmable() && !offers_repair_after_a_loss(spec));
        assert_eq!(Vec::from_iter(without.map(|spec| spec.name)), ["armies"]);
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
