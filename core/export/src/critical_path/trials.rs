//! Makes short trial runs that show how a change to a scenario affects its latency.
//!
//! A trial has a bounded number of steps. The steps run in slices with a pause between them, so
//! that a trial does not block the page.

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, open};

/// The maximum number of slices in a trial. Each slice has `STEPS` steps.
const SLICES: u32 = 400;
const STEPS: u64 = 500;

/// The latency of the client that fares worst. An average over all requests would hide a slow
/// region.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Measured {
    /// No request ended within the steps of a trial.
    Unknown,
    /// Most requests got a response.
    Of {
        /// The mean latency after the first response. A median would hide the turns of a crashed
        /// leader.
        mean: Span,
        /// The wait for the first response, which includes an election or a failover.
        first: Span,
    },
    /// Most requests got no response.
    Unanswered,
}

impl Measured {
    /// Returns the wait for the first response, if it is far above both the mean and its value in
    /// the `baseline`.
    #[must_use]
    pub fn outage(self, baseline: Self) -> Option<Span> {
        let Self::Of { mean, first } = self else {
            return None;
        };
        let expected = match baseline {
            Self::Of { first, .. } => first.max(mean),
            _ => mean,
        };
        (first > expected + mean).then_some(first)
    }
}

/// Returns those of `nodes` that do not crash at the start of the run.
pub fn running_at_start(scenario: &Scenario, nodes: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
    let mut start = open(scenario);
    start.run_until(Time::ZERO, STEPS);
    nodes.filter(|node| start.node_status(*node).up).collect()
}

/// Runs a trial of a scenario, and returns the latency of its worst client.
pub async fn measure(scenario: &Scenario) -> Measured {
    let mut world = open(scenario);
    for _ in 0..SLICES {
        pause().await;
        if world.run_until(Time::NEVER, STEPS) {
            break;
        }
    }
    let clients = world.event_log().requests.iter();
    let per_client = clients.map(|client| of_client(client, world.ended()));
    per_client.max().unwrap_or(Measured::Unknown)
}

/// Measures the latency of one client's requests. `has_ended` is false if the trial was cut short.
fn of_client(requests: &[RequestRecord], has_ended: bool) -> Measured {
    // Each pair holds the time of the response and the time of the request.
    let answered = Vec::from_iter(
        requests
            .iter()
            .filter_map(|request| Some((request.response?.0, request.at))),
    );
    // A request that is still open counts as lost, unless the trial was cut short.
    let is_lost = |request: &&RequestRecord| {
        request.response.is_none() && (has_ended || request.failed.is_some())
    };
    if requests.iter().filter(is_lost).count() > answered.len() {
        return Measured::Unanswered;
    }
    let Some(&(first_response, first_issued)) = answered.iter().min() else {
        return Measured::Unknown;
    };
    let mean_since = |from: Time| {
        let later = answered.iter().filter(|times| times.1 >= from);
        let total: u64 = later.clone().map(|times| times.0.since(times.1).0).sum();
        total.checked_div(later.count() as u64)
    };
    // If no request was issued after the first response, the mean covers all requests.
    Measured::Of {
        mean: Span(
            mean_since(first_response)
                .or(mean_since(Time::ZERO))
                .unwrap_or(0),
        ),
        first: first_response.since(first_issued),
    }
}

/// Runs a trial, and returns the first node that leads, and whether another node leads later.
pub async fn first_leader(scenario: &Scenario) -> (Option<NodeId>, bool) {
    let mut world = open(scenario);
    let mut first = None;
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
    servers.find(|server| world.summary(*server).leads && world.node_status(*server).up)
}
