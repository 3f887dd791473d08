//! Measures the throughput of a run, and the load on the servers' processors and uplinks.

use crate::base::sorted::ascending;
use crate::base::time::{Span, Time};
use crate::drawing::stage::duration;
use crate::model::protocol::NodeId;
use crate::text::template::{Fields, say};
use crate::trace::meter::Meter;
use crate::world::{Device, Usage, World, issued_requests};

/// The amount of queued work at which a server counts as overloaded.
const LONG_BACKLOG: Span = Span::from_ms(1000);

/// Returns a [`Meter`] that has been fed the start and end of every request up to the present.
pub(crate) fn meter(world: &dyn World) -> Meter {
    // Each entry packs a time and a two-bit kind into one integer. The kinds are numbered so that,
    // within an instant, responses and failures sort before new requests.
    const RESPONSE: u64 = 0;
    const FAILURE: u64 = 1;
    const REQUEST: u64 = 2;
    let mut entries = Vec::new();
    for request in issued_requests(world) {
        entries.push(request.at.0 << 2 | REQUEST);
        entries.extend(
            request
                .response
                .map(|response| response.0.0 << 2 | RESPONSE),
        );
        entries.extend(request.failed.map(|failure| failure.0.0 << 2 | FAILURE));
    }
    let mut meter = Meter::default();
    let now = world.now();
    for entry in ascending(entries.into_iter()) {
        match (Time(entry >> 2), entry & 3) {
            (at, _) if at > now => break,
            (at, REQUEST) => meter.begin(at, Vec::new()),
            (at, kind) => meter.end(at, kind == RESPONSE, Vec::new()),
        }
    }
    meter
}

/// Returns whether the run's steady period is long enough to be measured.
#[must_use]
pub fn has_steady_period(world: &dyn World) -> bool {
    meter(world).is_steady()
}

/// Returns the responses per second in the measured period, or `None` if that period is empty.
#[must_use]
pub fn throughput(world: &dyn World) -> Option<f64> {
    let meter = meter(world);
    let (from, to) = meter.period();
    let (end, responses) = to.map_or((world.now(), 0), |reading| {
        (reading.at, reading.responses - from.responses)
    });
    // Convert responses per millisecond to responses per second.
    (end > from.at).then(|| responses as f64 * 1000.0 / end.since(from.at).ms())
}

/// Returns each server's usage of a device, starting with the last server.
fn usages(world: &dyn World, device: Device) -> impl Iterator<Item = (NodeId, Usage)> {
    let servers = (0..world.scenario().servers()).rev().map(NodeId);
    servers.filter_map(move |node| Some((node, world.usage(node, device)?)))
}

/// Returns the server with the highest utilization of a device, preferring the first in a tie.
/// Returns `None` if using the device costs nothing in this run.
#[must_use]
pub fn busiest(world: &dyn World, device: Device) -> Option<(NodeId, Usage)> {
    usages(world, device).max_by(|one, other| one.1.utilization.total_cmp(&other.1.utilization))
}

/// Returns the device and the server with the longest backlog, if that backlog counts as overload.
#[must_use]
pub fn overloaded(world: &dyn World) -> Option<(Device, (NodeId, Usage))> {
    let device_usages = Device::ALL
        .into_iter()
        .flat_map(|device| usages(world, device).map(move |usage| (device, usage)));
    device_usages
        .max_by_key(|(_, server)| server.1.backlog)
        .filter(|(_, server)| server.1.backlog >= LONG_BACKLOG)
}

/// Describes the longest backlog in a sentence, if a server is currently overloaded.
#[must_use]
pub fn overload(world: &dyn World) -> Option<String> {
    let (device, (node, usage)) = overloaded(world)?;
    let template = match device {
        Device::Processor => {
            "{Who} is overloaded: it still has {count:# message|# messages} to handle, which takes {time}."
        }
        Device::Uplink => {
            "{Who} is overloaded: it still has {count:# message|# messages} to send, which takes {time}."
        }
    };
    let fields = Fields::new(&world.scenario().membership)
        .node("who", node)
        .number("count", usage.queued)
        .text("time", duration(usage.backlog));
    Some(say(template, &fields).text)
}
