//! The load of the servers' processors and uplinks.

use crate::base::time::Span;
use crate::model::protocol::NodeId;
use crate::model::stage::duration;
use crate::text::template::{Fields, say};
use crate::world::{Device, Usage, World};

/// A queue with this much work is reported as overload.
const LONG_BACKLOG: Span = Span::from_ms(1000);

/// Each server's usage of a device, the last server first.
fn usages(world: &dyn World, device: Device) -> impl Iterator<Item = (NodeId, Usage)> {
    let servers = (0..world.scenario().servers()).rev().map(NodeId);
    servers.filter_map(move |node| Some((node, world.usage(node, device)?)))
}

/// The first server with the highest utilization of a device, unless that device costs nothing.
#[must_use]
pub fn busiest(world: &dyn World, device: Device) -> Option<(NodeId, Usage)> {
    usages(world, device).max_by(|one, other| one.1.utilization.total_cmp(&other.1.utilization))
}

/// A sentence about the longest queue, if a server is now far behind.
#[must_use]
pub fn overload(world: &dyn World) -> Option<String> {
    let all = Device::ALL
        .into_iter()
        .flat_map(|device| usages(world, device).map(move |it| (device, it)));
    let (device, (node, usage)) = all.max_by_key(|(_, it)| it.1.backlog)?;
    let template = match device {
        _ if usage.backlog < LONG_BACKLOG => return None,
        Device::Processor => {
            "{Who} is overloaded: it still has {count:# message|# messages} to handle, which takes {time}."
        }
        Device::Uplink => {
            "{Who} is overloaded: it still has {count:# message|# messages} to send, which takes {time}."
        }
    };
    let fields = Fields::new(&world.scenario().cast)
        .node("who", node)
        .number("count", usage.queued)
        .text("time", duration(usage.backlog));
    Some(say(template, &fields).text)
}
