//! The metrics that are measured in a run of Raft.

use crate::server::{LEADS, STANDS};
use quorumscope_engine::analysis::metric::{
    ANSWERED, ASKED, AVAILABILITY, DROPPED, LATENCY_MEAN, LATENCY_P50, LATENCY_P90, LATENCY_P99,
    MESSAGES_PER_ANSWER, Metric, THROUGHPUT, Unit,
};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::world::World;

/// In the order of reports.
pub(crate) const ALL: &[&Metric] = &[
    &ASKED,
    &ANSWERED,
    &THROUGHPUT,
    &LATENCY_MEAN,
    &LATENCY_P50,
    &LATENCY_P90,
    &LATENCY_P99,
    &MESSAGES_PER_ANSWER,
    &DROPPED,
    &LEADERS,
    &SPLIT,
    &FIRST,
    &AVAILABILITY,
];

/// The terms in which something began, by its sort, with the instants.
fn began(world: &dyn World, sort: u8) -> impl Iterator<Item = (u32, Time)> {
    world
        .history()
        .iter()
        .filter_map(move |past| match past.deed {
            Annotation::Began(task) if task.sort == sort => Some((task.job, past.at)),
            _ => None,
        })
}

const LEADERS: Metric = Metric {
    name: "leaders",
    title: "Leaders elected",
    says: "How often a server became leader.",
    unit: Unit::Count,
    measure: |world| Some(began(world, LEADS).count() as f64),
};

const SPLIT: Metric = Metric {
    name: "elections_lost",
    title: "Failed elections",
    says: "Terms with candidates but no leader, including elections still in progress.",
    unit: Unit::Count,
    measure: |world| {
        let mut terms: Vec<u32> = began(world, STANDS).map(|(term, _)| term).collect();
        terms.sort_unstable();
        terms.dedup();
        let led = began(world, LEADS).map(|(term, _)| term);
        let led: Vec<u32> = led.collect();
        Some(terms.iter().filter(|term| !led.contains(term)).count() as f64)
    },
};

const FIRST: Metric = Metric {
    name: "first_leader_ms",
    title: "Time to first leader",
    says: "Time from the start of the run until the first leader is elected.",
    unit: Unit::Ms,
    measure: |world| began(world, LEADS).next().map(|(_, at)| at.ms()),
};
