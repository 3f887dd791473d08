//! The metrics of a run of Paxos.

use super::properties::Agreement;
use quorumscope_engine::declarations::metric::{Metric, Unit};

pub(crate) const ALL: &[&Metric] = &[
    &Metric {
        name: "ballots",
        title: "Ballots",
        says: "Ballots that proposers have started.",
        unit: Unit::Count,
        measure: |world| Some(world.checker::<Agreement>()?.ballots as f64),
    },
    &Metric {
        name: "chosen",
        title: "Chosen values",
        says: "Distinct pairs of slot and value that a quorum has accepted in one ballot.",
        unit: Unit::Count,
        measure: |world| Some(world.checker::<Agreement>()?.chosen as f64),
    },
    &Metric {
        name: "chosen_value",
        title: "First chosen value",
        says: "The first value chosen for slot 1, as a number: A is 1, B is 2, and a no-op is 0. A number stands for itself, and any other text has none.",
        unit: Unit::Count,
        measure: |world| Some(world.checker::<Agreement>()?.first_value?.number()? as f64),
    },
    &Metric {
        name: "first_chosen_ms",
        title: "First chosen",
        says: "The time at which a value was first chosen.",
        unit: Unit::Ms,
        measure: |world| Some(world.checker::<Agreement>()?.first_chosen?.ms()),
    },
    &Metric {
        name: "first_learned_ms",
        title: "First learned",
        says: "The time at which a learner first decided.",
        unit: Unit::Ms,
        measure: |world| Some(world.checker::<Agreement>()?.first_learned?.ms()),
    },
];
