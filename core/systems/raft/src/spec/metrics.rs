//! Lists the metrics that are measured in a run of Raft. Most are shared with other systems. The
//! three that are defined here describe elections, and are computed from the `ElectionEvent`s in
//! the run's history.

use crate::history::ElectionEvent;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::metric::{
    ANSWERED, ASKED, AVAILABILITY, BYTES_PER_ANSWER, DROPPED, LATENCY_MEAN, LATENCY_P50,
    LATENCY_P90, LATENCY_P99, MESSAGES_PER_ANSWER, Metric, PROCESSOR_UTILIZATION, THROUGHPUT,
    UPLINK_UTILIZATION, Unit,
};
use quorumscope_engine::world::World;

/// All metrics, in the order in which reports list them.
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
    &PROCESSOR_UTILIZATION,
    &UPLINK_UTILIZATION,
    &BYTES_PER_ANSWER,
];

/// Returns the term and time of each election that a server won.
fn elections_won(world: &dyn World) -> impl Iterator<Item = (u32, Time)> {
    let history = world.history().iter();
    history.filter_map(|entry| match ElectionEvent::decode(entry.annotation)? {
        ElectionEvent::BecameLeader { term } => Some((term, entry.at)),
        _ => None,
    })
}

/// Returns the term of each candidacy.
fn candidacies(world: &dyn World) -> impl Iterator<Item = u32> {
    let history = world.history().iter();
    history.filter_map(|entry| match ElectionEvent::decode(entry.annotation)? {
        ElectionEvent::BecameCandidate { term } => Some(term),
        _ => None,
    })
}

const LEADERS: Metric = Metric::new("leaders", Unit::Count, |world| {
    Some(elections_won(world).count() as f64)
})
.title("Leaders elected")
.description("How often a server became leader.");

const SPLIT: Metric = Metric::new("elections_lost", Unit::Count, |world| {
    let mut terms: Vec<u32> = candidacies(world).collect();
    terms.sort_unstable();
    terms.dedup();
    let won_terms = elections_won(world).map(|(term, _)| term);
    let won_terms: Vec<u32> = won_terms.collect();
    Some(
        terms
            .iter()
            .filter(|term| !won_terms.contains(term))
            .count() as f64,
    )
})
.title("Failed elections")
.description("Terms with candidates but no leader, including elections still in progress.");

const FIRST: Metric = Metric::new("first_leader_ms", Unit::Ms, |world| {
    elections_won(world).next().map(|(_, at)| at.ms())
})
.title("Time to first leader")
.description("Time from the start of the run until the first leader is elected.");
