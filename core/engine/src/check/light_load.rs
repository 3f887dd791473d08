//! Estimates how much queueing the load of a scenario can explain.
//!
//! Liveness guarantees count that part of a wait as ordinary latency, and blame the protocol for
//! the rest.

use super::assumptions::{FaultEffect, effect};
use crate::base::time::Span;
use crate::fault::Family;
use crate::model::parameter::Value;
use crate::model::sizes::{SIGNATURE, SIGNED, Sizes};
use crate::model::workload::has_sizes;
use crate::scenario::Scenario;

/// Returns how long one server would be occupied by all requests that can be in flight, or `None`
/// unless the load is light.
///
/// A load is light if it would take at most a third of the server's time, even if the shortest
/// timer caused all of it to be repeated. Faults that add messages, bunch them or change a node's
/// speed can cause overload under any load, so no load is light with those.
///
/// The estimate is generous. For each request, a server may handle two messages from each node, and
/// send each server the request and a vote of every server. It may also have to prove its whole log
/// window, with a certificate from each server.
fn light_load(scenario: &Scenario) -> Option<Span> {
    let adds_no_load = scenario.script.iter().all(|action| {
        action.fault.family != Family::Byzantine
            && !action.delivers_corruption(scenario.spec)
            && matches!(effect(action), None | Some(FaultEffect::Loss))
    });
    let servers = u64::from(scenario.servers());
    // `multicast` gives the time to send some bytes to every server. The factor 8000 turns bytes
    // per kbit/s into microseconds.
    let multicast = |bytes: u64| match scenario.bandwidth_kbit() {
        Some(rate) => Span(bytes.saturating_mul(servers * 8000) / u64::from(rate)).min(Span::MAX),
        None => Span::ZERO,
    };
    let request_time = multicast(Sizes::of(scenario).requests(1) + servers * SIGNED);
    let in_flight = u64::from(scenario.clients()) * u64::from(scenario.concurrency());
    let load = (request_time + scenario.queue_allowance()).times(in_flight.max(1));
    // A timer is too short if the load takes more than a third of its period.
    let is_hasty =
        |value: &Value| matches!(value, Value::Span(timer @ Span(1..)) if timer.0 / 3 < load.0);
    let window = scenario
        .settings
        .number("window")
        .unwrap_or(0)
        .unsigned_abs();
    (adds_no_load
        && has_sizes(scenario.spec.workload)
        && !scenario.settings.0.values().any(is_hasty))
    .then(|| load + multicast(window * servers * servers * SIGNATURE))
}

impl Scenario {
    /// Returns the part of a wait in queues that counts as latency.
    ///
    /// Under a light load, this is only what the load explains, since a longer queue is the
    /// protocol's own doing. Under any other load, the whole wait counts.
    pub(crate) fn excused_wait(&self, wait: Span) -> Span {
        light_load(self).map_or(wait, |explained| explained.min(wait))
    }
}
