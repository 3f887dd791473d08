//! Bounded trial runs, in slices, that tell what a change of the scenario does to its latency.

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::slices::pause;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, open};

/// A trial has at most this many slices, each of this many steps.
const SLICES: u32 = 400;
const STEPS: u64 = 500;

/// The median latency of the client that fares worst. Over all requests, it would hide a region.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Median {
    /// No request ended within the steps of a trial.
    Unknown,
    /// This long.
    Of(Span),
    /// Most requests got no response.
    Unanswered,
}

/// Those of these nodes that do not crash at the start.
pub fn running_at_start(scenario: &Scenario, nodes: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
    let mut start = open(scenario);
    start.run_until(Time::ZERO, STEPS);
    nodes.filter(|it| start.node_status(*it).up).collect()
}

/// Runs a scenario, and measures it.
pub async fn median(scenario: &Scenario) -> Median {
    let mut world = open(scenario);
    for _ in 0..SLICES {
        pause().await;
        if world.run_until(Time::NEVER, STEPS) {
            break;
        }
    }
    let clients = world.event_log().asked.iter();
    let medians = clients.map(|it| median_of(it, world.ended()));
    medians.max().unwrap_or(Median::Unknown)
}

fn median_of(requests: &[RequestRecord], has_ended: bool) -> Median {
    // A request without a response counts as the slowest, unless the trial was cut short.
    let ended = requests
        .iter()
        .filter(|it| has_ended || it.answered.is_some() || it.failed.is_some());
    let latencies = ended.map(|it| it.answered.map_or(u64::MAX, |(at, _)| at.since(it.at).0));
    let mut latencies = Vec::from_iter(latencies);
    latencies.sort_unstable();
    match latencies.get(latencies.len().saturating_sub(1) / 2) {
        None => Median::Unknown,
        Some(&u64::MAX) => Median::Unanswered,
        Some(micros) => Median::Of(Span(*micros)),
    }
}

/// The first node that leads, and whether another one does later.
pub async fn first_leader(scenario: &Scenario) -> (Option<NodeId>, bool) {
    let (mut world, mut first) = (open(scenario), None);
    // A change of leader takes at least a step for each server.
    let stride = u64::from(scenario.servers());
    world.run_until(Time::ZERO, STEPS);
    for _ in 0..SLICES {
        for _ in 0..STEPS.div_ceil(stride.max(1)) {
            if let Some(leader) = leader(&*world)
                && *first.get_or_insert(leader) != leader
            {
                return (first, true);
            }
            if world.run_until(Time::NEVER, stride) {
                return (first, false);
            }
        }
        pause().await;
    }
    (first, false)
}

fn leader(world: &dyn World) -> Option<NodeId> {
    let mut servers = (0..world.scenario().servers()).map(NodeId);
    servers.find(|it| world.sketch(*it).leads && world.node_status(*it).up)
}
