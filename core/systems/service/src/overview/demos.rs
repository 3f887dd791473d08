//! The demos of three reasons to distribute a service: scaling, availability and delegation.
//!
//! Each demo has its own module, and ends with a caption that sums up the run. This module holds
//! what they share, above all the captions for a timeout that is too short and for faults of load
//! balancers or servers. A function returns `None` when none of its sentences is true of the run.

mod availability;
mod delegation;
mod scaling;

use super::accounts::last_arrival;
use crate::spec::{metrics, settings};
use crate::{BALANCERS, PROVIDERS, SERVERS};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::condition::FailedNodes;
use quorumscope_engine::declarations::account::{AccountStep, Trigger, WrittenStep};
use quorumscope_engine::declarations::demo::Demo;
use quorumscope_engine::declarations::experiment::{Experiment, is_under_way, on_spare};
use quorumscope_engine::declarations::metric::Metric;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_engine::{t, text};
pub(crate) use scaling::capacity_bound;

pub(crate) const ALL: &[Demo] = &[
    scaling::DEMO,
    availability::DEMO,
    delegation::DEMO,
    delegation::BALANCED,
];

const ONE_TO_EIGHT: &[u16] = &[1, 2, 3, 4, 5, 6, 7, 8];

const FAILED: Metric = metrics::FAILED.title("Failed requests");

const CRASH_BALANCER: Experiment =
    Experiment::inject(text!("Crash the load balancer"), |scenario| {
        on_spare(scenario, "crash", BALANCERS)
    })
    .when(is_under_way)
    .promises(
        "lost(to = target) and response(time_ms <= at_ms) and failed > 0 \
            and not response(time_ms > at_ms + 100)",
    );

/// Returns the step that follows the first request, played at `speed` simulated milliseconds per
/// second.
const fn first_request(speed: u32) -> WrittenStep {
    WrittenStep::at(Trigger::Start, |_| {
        Some(t!("A request goes to a server, and its response returns.").into())
    })
    .passage(speed)
}

/// Returns a demo's final step. The caption reports a timeout that is too short, since that hides
/// every other effect, or else the `conclusion`.
///
/// Without a fault, the step is placed at an instant when the servers are still working, because
/// every queue is empty at the end of the run.
fn point(world: &dyn World, conclusion: fn(&dyn World) -> Option<String>) -> Option<AccountStep> {
    let outcome = short_timeout(world).or_else(|| conclusion(world))?;
    let mut step = AccountStep::closing(world, &outcome);
    if world.scenario().script.is_empty() {
        let failures = issued_requests(world).filter_map(|request| Some(request.failed?.0));
        step.at = failures.fold(last_arrival(world)?, Time::max);
    }
    Some(step)
}

/// Returns a caption about a timeout that even an idle, healthy node cannot meet, if requests have
/// failed.
fn short_timeout(world: &dyn World) -> Option<String> {
    let scenario = world.scenario();
    let Latency::Constant(delay) = scenario.latency else {
        return None;
    };
    let config = settings(&scenario.settings, &scenario.membership);
    let has = |role| scenario.membership.count(role) > 0;
    let round_trip = delay.times(2);
    let call_time = has(PROVIDERS).then(|| round_trip + config.provider_work);
    let request_time = round_trip.times(1 + u64::from(has(BALANCERS)))
        + scenario.workload.span("work_ms")?
        + call_time.unwrap_or_default();
    // Each entry has a sentence and, if it applies, the time needed and the timeout. The first
    // timeout that is too short is reported.
    let waits = [
        (
            text!(
                "A health check takes {time}, but the load balancer waits only {limit}: healthy servers count as down"
            ),
            config
                .probe
                .filter(|_| has(BALANCERS))
                .map(|limit| (round_trip, limit)),
        ),
        (
            text!(
                "A call takes {time}, but the server waits only {limit}: even a healthy provider is too late"
            ),
            call_time.map(|time| (time, config.call_timeout)),
        ),
        (
            text!(
                "A request takes {time}, but a client waits only {limit}: even a healthy server is too late"
            ),
            Some((request_time, config.timeout)),
        ),
    ];
    let caption = waits.into_iter().find_map(|(template, wait)| {
        let (time, limit) = wait.filter(|(time, limit)| time > limit)?;
        let fields = Fields::new(&scenario.membership)
            .text("time", duration(time))
            .text("limit", duration(limit));
        Some(say(template, &fields).text)
    });
    caption.filter(|_| Requests::of(world).failed > 0)
}

/// Returns a caption that says what a fault of the load balancer or of servers has done to the
/// requests.
fn after_fault(world: &dyn World, faulty: &FailedNodes<'_>) -> Option<String> {
    let requests = Requests::of(world);
    let healthy = faulty.healthy(SERVERS);
    let asked = requests.asked;
    let failed = requests.failed - requests.degraded;
    let mut script = world.scenario().script.iter();
    let has_wear = script.any(|action| action.fault.name == names::WEAR);
    if faulty.has(BALANCERS) && !lost_servers_first(world, faulty) {
        let is_only_cause = !failed_under_server_fault(world, faulty);
        (failed > 0 && faulty.healthy(BALANCERS) == 0 && is_only_cause).then(|| {
            t!(
                "Every request needs the load balancer: {failed} of {asked} requests {failed:fails|fail}",
                failed,
                asked
            )
        })
    } else if healthy == 0 && has_only_network_faults(world, faulty) {
        (failed > 0).then(|| {
            t!(
                "{servers:The server's|Every server's} messages are lost or late: {failed} of {asked} requests {failed:fails|fail}",
                servers = world.scenario().membership.count(SERVERS),
                failed,
                asked
            )
        })
    } else if healthy == 0 {
        (failed > 0).then(|| {
            t!(
                "No healthy server is left: {failed} of {asked} requests {failed:fails|fail}",
                failed,
                asked
            )
        })
    } else if has_wear {
        // The servers that are left crash at random, so no number of them is true for long.
        None
    } else if requests.answered == asked {
        Some(t!(
            "{n:One server carries|# servers carry} on, and no request fails",
            n = healthy
        ))
    } else if failed == 0 || requests.open() > 0 {
        None
    } else if !fails_after_fault(world, faulty) {
        Some(t!(
            "{n:One server carries|# servers carry} on, and no further request fails",
            n = healthy
        ))
    } else if is_blind(world) {
        Some(t!(
            "Without health checks, a faulty server still gets its share: {failed} of {asked} requests {failed:fails|fail}",
            failed,
            asked
        ))
    } else {
        Some(t!(
            "With {n:one healthy server|# healthy servers} left, {failed} of {asked} requests {failed:fails|fail}",
            n = healthy,
            failed,
            asked
        ))
    }
}

/// Returns whether every server was already down when a load balancer first had a fault, so that
/// this fault changed nothing.
fn lost_servers_first(world: &dyn World, faulty: &FailedNodes<'_>) -> bool {
    let membership = &world.scenario().membership;
    let balancers = membership.nodes_of(BALANCERS).map(NodeId);
    let first_balancer_fault = balancers.filter_map(|node| faulty.since(node)).min();
    membership.nodes_of(SERVERS).map(NodeId).all(|server| {
        // A server that is only slow or lossy may still answer.
        !world.node_status(server).up
            && faulty
                .since(server)
                .is_some_and(|at| Some(at) < first_balancer_fault)
    })
}

/// Returns whether requests had already failed under a server's fault when a load balancer first
/// had a fault. A caption about the load balancer would then blame it for those failures too.
fn failed_under_server_fault(world: &dyn World, faulty: &FailedNodes<'_>) -> bool {
    let first_fault = |role| {
        let nodes = world.scenario().membership.nodes_of(role).map(NodeId);
        nodes.filter_map(|node| faulty.since(node)).min()
    };
    let (Some(start), Some(end)) = (first_fault(SERVERS), first_fault(BALANCERS)) else {
        return false;
    };
    let mut failures = issued_requests(world).filter_map(|request| request.failed);
    failures.any(|(at, _)| (start..end).contains(&at))
}

/// Returns whether each server has a fault of its links, which leaves the server itself healthy.
fn has_only_network_faults(world: &dyn World, faulty: &FailedNodes<'_>) -> bool {
    const NETWORK: [&str; 5] = [
        names::OMIT,
        names::SLOW,
        names::CUT,
        names::ISOLATE,
        names::PARTITION,
    ];
    let scenario = world.scenario();
    scenario
        .membership
        .nodes_of(SERVERS)
        .map(NodeId)
        .all(|server| {
            scenario.script.iter().any(|action| {
                NETWORK.contains(&action.fault.name)
                    && Some(action.at) == faulty.since(server)
                    && action.subjects().contains(&server)
            })
        })
}

/// Returns whether a request has failed since the first fault of a server.
fn fails_after_fault(world: &dyn World, faulty: &FailedNodes<'_>) -> bool {
    let servers = world.scenario().membership.nodes_of(SERVERS).map(NodeId);
    let first_fault = servers.filter_map(|server| faulty.since(server)).min();
    let mut failures = issued_requests(world).filter_map(|request| request.failed);
    failures.any(|(at, _)| Some(at) >= first_fault)
}

/// Returns whether requests had already failed under an earlier fault when the present faults began.
/// A caption about the present faults would then blame them for those failures too.
fn failed_under_earlier_fault(world: &dyn World, faulty: &FailedNodes<'_>) -> bool {
    let nodes = (0..world.nodes() as u16).map(NodeId);
    let Some(first_fault) = nodes.filter_map(|node| faulty.since(node)).min() else {
        return false;
    };
    let has_earlier_fault = world
        .begun_actions()
        .iter()
        .any(|begun| begun.action.is_failure() && begun.action.at < first_fault);
    let mut failures = issued_requests(world).filter_map(|request| request.failed);
    has_earlier_fault && failures.any(|(at, _)| at < first_fault)
}

/// Returns whether a load balancer uses its servers in turn and never checks their health.
fn is_blind(world: &dyn World) -> bool {
    let scenario = world.scenario();
    scenario.settings.name(settings::POLICY.name) == Some("round-robin")
        && settings(&scenario.settings, &scenario.membership)
            .probe
            .is_none()
}
