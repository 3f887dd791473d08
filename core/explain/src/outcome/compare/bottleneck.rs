//! Finds what limits the throughput of a run: a processor, an uplink, the clients or the protocol's
//! rounds.
//!
//! A saturated device shows in the run's own measurements. To test whether the clients are the
//! limit, the run is replayed with more requests in flight.

use crate::outcome::measure::Record;
use quorumscope_engine::analysis::load::{
    busiest, has_steady_period, overload, overloaded, throughput,
};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::fault::Family;
use quorumscope_engine::model::parameter;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::{ARRIVALS, CONCURRENCY, REQUESTS, has_sizes};
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::world::{Device, World, issued_requests};

/// The utilisation from which a device counts as saturated.
const SATURATED: f64 = 0.85;
/// If messages queue somewhere for this share of the time, the queues outweigh the network.
const CONTENDED: f64 = 0.5;
/// The factor by which doubling the requests in flight must raise the throughput, for the clients
/// to count as the bottleneck.
const CLIENT_GAIN: f64 = 1.3;

/// What limits the throughput.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Limit {
    Saturated(Device),
    /// A queue has grown after the measured period.
    Overloaded(Device),
    Client,
    Contended(Device),
    Rounds,
    Unknown,
}

/// The limit on throughput, with its measurements.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Bottleneck {
    pub(crate) limit: Limit,
    /// The saturated server, if one is.
    pub(crate) node: Option<NodeId>,
    /// The share of the time in which the device works, or messages queue.
    pub(crate) share: f64,
    pub(crate) overload: Option<String>,
}

/// Finds the bottleneck of an ended run whose messages have a cost, or whose clients are under
/// load.
pub(super) async fn find_bottleneck(world: &dyn World, run: &Record) -> Option<Bottleneck> {
    // First look for a device that is saturated or overloaded.
    let devices = Device::ALL
        .into_iter()
        .filter_map(|device| Some((device, busiest(world, device)?)));
    let busiest_device =
        devices.max_by(|one, other| one.1.1.utilization.total_cmp(&other.1.1.utilization));
    let found = |limit, node, share| {
        Some(Bottleneck {
            limit,
            node,
            share,
            overload: overload(world),
        })
    };
    if let Some((device, (node, usage))) =
        busiest_device.filter(|candidate| candidate.1.1.utilization >= SATURATED)
    {
        return found(Limit::Saturated(device), Some(node), usage.utilization);
    }
    if let Some((device, (node, _))) = overloaded(world) {
        return found(Limit::Overloaded(device), Some(node), 0.0);
    }
    // Otherwise, take whichever of the two devices has more queueing.
    let contended = Device::ALL.map(|device| (device, world.contention(device)));
    let (device, share) = contended[usize::from(contended[1].1 > contended[0].1)];
    // Other systems have limits that are not measured here, such as their own work.
    let busiest_device = busiest_device.filter(|_| has_sizes(run.setup.spec.workload));
    match is_client_bound(world, run).await {
        Some(true) => found(Limit::Client, None, 0.0),
        _ if share >= CONTENDED => found(Limit::Contended(device), None, share),
        Some(false) => found(Limit::Rounds, None, 0.0),
        None => found(Limit::Unknown, None, busiest_device?.1.1.utilization),
    }
}

/// Returns whether more requests in flight raise the throughput.
///
/// Returns `None` if the clients are not under load, if faults or the start-up would blur the
/// answer, or if the replay is too long.
async fn is_client_bound(world: &dyn World, run: &Record) -> Option<bool> {
    let scenario = world.scenario();
    let concurrency = scenario.workload.number(CONCURRENCY.name)?;
    let is_closed = scenario.workload.name(ARRIVALS.name) == Some("closed");
    let is_loaded = if is_closed {
        (scenario.has_message_costs() || concurrency > 1) && has_steady_period(world)
    } else {
        waits_at_clients(world)
    };
    let has_faults = run
        .acted()
        .any(|begun| begun.action.fault.family != Family::Control);
    let requests = scenario.workload.number(REQUESTS.name)?;
    if !is_loaded || has_faults && (is_closed || !run.is_unfinished) {
        return None;
    }
    // Replay with twice as many requests, and twice as many in flight.
    let original_throughput = throughput(world)?;
    let mut doubled = scenario.clone();
    let mut set = |name, value| {
        doubled
            .workload
            .0
            .insert(name, parameter::Value::Number(value))
    };
    set(CONCURRENCY.name, 2 * concurrency);
    set(REQUESTS.name, 2 * requests);
    // An open loop cannot gain more than the load that it offers, so it is enough that its queues
    // are gone.
    let replay = Trials::of(world).run(&doubled).await?;
    Some(
        throughput(&*replay)? >= CLIENT_GAIN * original_throughput
            || !is_closed && !waits_at_clients(&*replay),
    )
}

/// Returns whether the answered requests spent most of their time waiting at their clients, before
/// they were sent.
fn waits_at_clients(world: &dyn World) -> bool {
    let mut waiting = Span::ZERO;
    let mut in_flight = Span::ZERO;
    for request in issued_requests(world) {
        if let Some((end, _)) = request.response {
            let sent_at =
                request.sent_after(&world.event_log().requests[request.op.client.index()]);
            (waiting, in_flight) = (
                waiting + sent_at.since(request.at),
                in_flight + end.since(sent_at),
            );
        }
    }
    waiting > in_flight
}
