//! Lists the metrics that are measured in a run of Tendermint, and gives formulas that predict its
//! cost and latency.
//!
//! A formula, or *closed form*, applies only to simple scenarios, and returns `None` for any other.
//! In the formulas, d is the message delay, P the propose timeout, W the vote timeout, and S the
//! amount by which both timeouts grow in each round.

use super::settings;
use crate::Node;
use crate::validator::proposer;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::declarations::metric::{
    ANSWERED, ASKED, AVAILABILITY, BYTES_PER_ANSWER, CULPRITS, DROPPED, LATENCY_MEAN, LATENCY_P50,
    LATENCY_P90, LATENCY_P99, MESSAGES_PER_ANSWER, Metric, PROCESSOR_UTILIZATION, THROUGHPUT,
    UPLINK_UTILIZATION, Unit,
};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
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
    &AVAILABILITY,
    &CULPRITS,
    &Metric::new("max_round", Unit::Count, |world| {
        highest_round(world).map(f64::from)
    })
    .title("Highest round")
    .description("The highest round that a correct validator has entered, at any height."),
    &PROCESSOR_UTILIZATION,
    &UPLINK_UTILIZATION,
    &BYTES_PER_ANSWER,
];

/// Returns the highest round that a correct validator has entered, at any height.
pub(crate) fn highest_round(world: &dyn World) -> Option<u32> {
    let validators = world
        .node_states::<Node>()?
        .iter()
        .filter_map(Node::replica);
    let correct = validators.filter(|validator| world.node_status(validator.context.id()).honest);
    correct.map(|validator| validator.highest_round).max()
}

pub(crate) const CLOSED_FORMS: &[ClosedForm] = &[
    ClosedForm::new(MESSAGES_PER_ANSWER.name, messages).written(|_| "2n² + n − 1"),
    ClosedForm::new(LATENCY_MEAN.name, latency).written(|scenario| {
        if scenario.script.is_empty() {
            "5d"
        } else {
            "5d + Σ (P + W + 2rS + 2d)"
        }
    }),
];

/// Returns the expected number of messages per request, or `None` unless the run has no fault,
/// retransmission or gossip.
fn messages(scenario: &Scenario) -> Option<f64> {
    let config = settings::read(&scenario.settings);
    // Convert the latency from milliseconds to microseconds.
    let request_time = Span((latency(scenario)? * 1000.0).round() as u64);
    let is_calm = scenario.script.is_empty()
        && request_time < config.client_timeout
        && config.gossip.is_none_or(|interval| request_time < interval);
    let decision = scenario.spec.decision.filter(|_| is_calm)?;
    Some((decision.messages)(scenario.servers()))
}

/// Returns the expected mean latency of one client's requests at a constant delay, in milliseconds.
///
/// A request takes 5d, plus P + W + 2rS + 2d for each round r whose proposer has been down from the
/// start. Returns `None` if the scenario has any other fault.
fn latency(scenario: &Scenario) -> Option<f64> {
    /// The most requests to sum over. The limit is needed because sweeps evaluate the formula at
    /// every point.
    const MAX_REQUESTS: u64 = 100_000;
    let config = settings::read(&scenario.settings);
    let sizes = scenario.votes();
    let Latency::Constant(delay) = scenario.latency else {
        return None;
    };
    let crashed = scenario.script.iter().map(|action| {
        let is_dead = action.fault.name == names::CRASH && action.at == Time::ZERO;
        action
            .args
            .node("node")
            .filter(|node| is_dead && node.0 < scenario.servers())
    });
    // Any action other than an initial crash of a validator makes the formula inapplicable.
    let dead: Vec<NodeId> = crashed.collect::<Option<_>>()?;
    let requests = scenario.workload.number("requests")?.unsigned_abs();
    let is_plain = removable::removed(&scenario.settings).is_none()
        && scenario.clients() == 1
        && scenario.workload.name("arrivals") == Some("closed")
        && (1..=MAX_REQUESTS).contains(&requests)
        && Span::ZERO < delay
        && delay < config.propose_timeout
        && sizes.quorum >= 3
        && dead.len() as u32 + sizes.quorum.max(sizes.weak()) <= sizes.n;
    let dead = &dead;
    // The time lost in each round of a height before the first round with a running proposer.
    let failed_round_times = |height| {
        let rounds =
            (0..sizes.n).take_while(move |round| dead.contains(&proposer(height, *round, sizes.n)));
        rounds.map(|round| {
            config.propose_timeout_in(round) + config.vote_timeout_in(round) + delay.times(2)
        })
    };
    // Each request takes one height. The `?` returns `None` unless the scenario is plain.
    let heights = 1..=is_plain.then_some(requests)?;
    let total = heights
        .flat_map(failed_round_times)
        .fold(delay.times(5 * requests), |sum, lost| sum + lost);
    let end = Time::ZERO + total + scenario.workload.span("gap_ms")?.times(requests);
    (end < scenario.until).then(|| total.ms() / requests as f64)
}
