//! The metrics of Chord, and the path length that theory predicts.

use super::lookups::Lookups;
use crate::spec::settings::{self, Settings};
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::scenario::Scenario;

pub(crate) const ALL: &[&Metric] = &[
    &Metric::new("answered", Unit::Count, |world| {
        Some(world.checker::<Lookups>()?.answered as f64)
    })
    .title("Lookups answered")
    .description("Lookups whose origin got an answer, without those for joins and fingers."),
    &Metric::new("mean_hops", Unit::Count, |world| {
        world.checker::<Lookups>()?.mean_hops()
    })
    .title("Mean hops")
    .description("The mean length of an answered lookup's path, from its origin to the owner."),
    &Metric::new("max_hops", Unit::Count, |world| {
        world.checker::<Lookups>()?.max_hops.map(f64::from)
    })
    .title("Maximum hops")
    .description("The length of the longest such path."),
    &Metric::new("keys_moved", Unit::Count, |world| {
        Some(world.checker::<Lookups>()?.keys_moved as f64)
    })
    .title("Keys moved")
    .description("Keys that a node has received from a neighbour."),
];

pub(crate) const CLOSED_FORMS: &[ClosedForm] =
    &[ClosedForm::new("mean_hops", mean_hops).written(|scenario| {
        if scenario.settings.flag(settings::FINGERS.name) {
            "(log₂ n)/2 + 1"
        } else {
            "(n + 1)/2"
        }
    })];

/// Returns the predicted mean path length for random keys. Returns `None` if the scenario has no
/// random lookups, or has a script that might change the ring.
fn mean_hops(scenario: &Scenario) -> Option<f64> {
    let settings = Settings::of(scenario);
    let members = settings.initial.members().len() as f64;
    (scenario.script.is_empty() && settings.lookups > 0).then(|| {
        if settings.uses_fingers {
            libm::log2(members) / 2.0 + 1.0
        } else {
            (members + 1.0) / 2.0
        }
    })
}
