//! The metrics of a Paxos run: how many ballots began, what was chosen, and when. All are read from
//! the agreement checker.

use super::properties::Agreement;
use quorumscope_engine::declarations::metric::{Metric, Unit};

pub(crate) const ALL: &[&Metric] = &[
    &Metric::new("ballots", Unit::Count, |world| {
        Some(world.checker::<Agreement>()?.ballots as f64)
    })
    .title("Ballots")
    .description("Ballots that proposers have started."),
    &Metric::new("chosen", Unit::Count, |world| {
        Some(world.checker::<Agreement>()?.chosen as f64)
    })
    .title("Chosen values")
    .description("Distinct pairs of slot and value that a quorum has accepted in one ballot."),
    &Metric::new("chosen_value", Unit::Count, |world| {
        Some(world.checker::<Agreement>()?.first_value?.number()? as f64)
    })
    .title("First chosen value")
    .description(
        "The first value chosen for slot 1, as a number: A is 1, B is 2, and a no-op is 0. A \
         number stands for itself, and any other text has none.",
    ),
    &Metric::new("first_chosen_ms", Unit::Ms, |world| {
        Some(world.checker::<Agreement>()?.first_chosen?.ms())
    })
    .title("First chosen")
    .description("The time at which a value was first chosen."),
    &Metric::new("first_learned_ms", Unit::Ms, |world| {
        Some(world.checker::<Agreement>()?.first_learned?.ms())
    })
    .title("First learned")
    .description("The time at which a learner first decided."),
];
