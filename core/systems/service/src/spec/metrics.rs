//! The metrics that are measured in a run of the load-balanced service.

use super::super::SERVERS;
use super::settings;
use quorumscope_engine::declarations::metric::{
    ANSWERED, ASKED, DROPPED, LATENCY_MEAN, LATENCY_P50, LATENCY_P90, LATENCY_P99,
    MESSAGES_PER_ANSWER, Metric, THROUGHPUT, Unit, issued_requests,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;

/// The metrics, in report order.
pub(crate) const ALL: &[&Metric] = &[
    &ASKED,
    &ANSWERED,
    &DEGRADED,
    &FAILED,
    &OPEN,
    &WASTED,
    &RETRIES,
    &HEDGES,
    &REFUSED,
    &THROUGHPUT,
    &LATENCY_MEAN,
    &LATENCY_P50,
    &LATENCY_P90,
    &LATENCY_P99,
    &IN_SYSTEM,
    &MESSAGES_PER_ANSWER,
    &DROPPED,
    &RENTED,
    &CRASHES,
    &AVAILABILITY,
    &SERVICE_AVAILABILITY,
];

pub(crate) const DEGRADED: Metric = Metric::new("degraded", Unit::Count, |world| {
    Some(degraded_or_failed(world, true))
})
.title("Fallbacks")
.description("Requests that received a fallback instead of the real response.");

pub(crate) const FAILED: Metric = Metric::new("failed", Unit::Count, |world| {
    Some(degraded_or_failed(world, false))
})
.title("Failed")
.description("Requests that clients gave up on.");

const OPEN: Metric = Metric::new("open", Unit::Count, |world| {
    let open = issued_requests(world).filter(|request| {
        let by_now = |at| at <= world.now();
        let answered = request.response.is_some_and(|(at, _)| by_now(at));
        !answered && !request.failed.is_some_and(|(at, _)| by_now(at))
    });
    Some(open.count() as f64)
})
.title("Outstanding")
.description("Requests that were sent and have neither received a response nor failed yet.");

const WASTED: Metric = Metric::new("wasted", Unit::Count, |world| Some(sum_of(world, "wasted")))
    .title("Wasted responses")
    .description(
        "Responses and results that were duplicates, or arrived after the client gave up.",
    );

pub(crate) const RETRIES: Metric = Metric::new("retries", Unit::Count, |world| {
    Some(sum_of(world, "retries"))
})
.title("Retries")
.description("Attempts after the first, summed over all requests.");

const HEDGES: Metric = Metric::new("hedges", Unit::Count, |world| Some(sum_of(world, "hedges")))
    .title("Hedged requests")
    .description("Duplicate requests that a load balancer sent to a second server.");

const REFUSED: Metric = Metric::new("refused", Unit::Count, |world| {
    Some(sum_of(world, "refused") + sum_of(world, "too old"))
})
.title("Rejected")
.description("Attempts that a server or a load balancer rejected, including queue timeouts.");

const IN_SYSTEM: Metric = Metric::new("in_system", Unit::Count, |world| {
    let now = world.now();
    let all = world.now().0;
    let residence = |request: &quorumscope_engine::trace::event_log::RequestRecord| {
        let ends = [
            request.response.map(|end| end.0),
            request.failed.map(|end| end.0),
        ];
        let end = ends.into_iter().flatten().min().unwrap_or(now).min(now);
        end.since(request.at).0 as f64
    };
    (all > 0).then(|| issued_requests(world).map(residence).sum::<f64>() / all as f64)
})
.title("Requests in the system")
.description(
    "The mean number of outstanding requests so far. By Little's law, it is the arrival rate \
     times the mean time in the system.",
);

pub(crate) const RENTED: Metric = Metric::new("rented_ms", Unit::Ms, |world| {
    let scenario = world.scenario();
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let now = world.now().ms();
    let all = f64::from(scenario.membership.count(SERVERS));
    let Some(interval) = settings.scale_every else {
        return Some(all * now);
    };
    let details = world.details(NodeId(0));
    let fact = |name| details.fact(name).and_then(parse_number);
    let since = now - fact("looks")? * interval.ms();
    Some(fact("paid, µs")? / 1000.0 + fact("rented")? * since.max(0.0))
})
.title("Billed server time")
.description("The total time for which servers were provisioned: the cost.");

pub(crate) const CRASHES: Metric = Metric::new("crashes", Unit::Count, |world| {
    let serving = (0..world.scenario().servers()).map(NodeId);
    let crashes = serving.map(|node| f64::from(world.node_status(node).crashes));
    Some(crashes.sum())
})
.title("Crashes")
.description("How often a machine of the service crashed.");

const AVAILABILITY: Metric = Metric::new("availability", Unit::Share, |world| {
    let servers = world.scenario().membership.nodes_of(SERVERS);
    let time = world.now().ms() * servers.len() as f64;
    let down = servers.map(|node| world.node_status(NodeId(node)).down.ms());
    (time > 0.0).then(|| 1.0 - down.sum::<f64>() / time)
})
.title("Server availability")
.description("The fraction of time that a server was up, averaged over all servers.");

pub(crate) const SERVICE_AVAILABILITY: Metric =
    Metric::new("service_availability", Unit::Share, |world| {
        let served = (ANSWERED.measure)(world)? + degraded_or_failed(world, true);
        let completed = served + degraded_or_failed(world, false);
        (completed > 0.0).then(|| served / completed)
    })
    .title("Service availability")
    .description(
        "Availability as the clients see it: the fraction of completed requests that got a \
         response or a fallback.",
    );

/// Counts the requests that ended with a fallback if `degraded` is set, and otherwise those that
/// failed.
fn degraded_or_failed(world: &dyn World, degraded: bool) -> f64 {
    let now = world.now();
    let matches = |end: Option<(_, bool)>| {
        end.is_some_and(|(at, fallback)| at <= now && fallback == degraded)
    };
    issued_requests(world)
        .filter(|request| matches(request.failed))
        .count() as f64
}

/// Returns the sum of a named counter over all nodes.
fn sum_of(world: &dyn World, name: &str) -> f64 {
    let nodes = (0..world.nodes()).map(|index| world.details(NodeId(index as u16)));
    let counts = nodes.filter_map(|node| node.fact(name).and_then(parse_number));
    counts.fold(0.0, |sum, count| sum + count)
}

/// Parses a node's displayed counter as an integer, because the float parser would enlarge the wasm
/// binary.
fn parse_number(fact: &str) -> Option<f64> {
    Some(fact.parse::<u64>().ok()? as f64)
}
