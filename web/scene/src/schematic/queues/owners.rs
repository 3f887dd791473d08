//! Shows who runs which machines of a service that delegates work. One frame surrounds the
//! service's own machines, and another surrounds those of its external providers.

use super::plan::QueuePlan;
use crate::geometry::{Rect, rect};
use crate::schematic::at_most;
use quorumscope_engine::drawing::schematic::ServiceQueues;
use quorumscope_engine::drawing::stage::Arrangement;
use quorumscope_engine::t;

/// The room in a frame above its machines, which holds the title, and the usual room on the other
/// sides.
const TITLE: f32 = 26.0;
const PADDING: f32 = 12.0;
const MAX_ROW: f32 = 50.0;
/// The width that a frame needs for its title.
const MIN_WIDTH: f32 = 92.0;

/// Returns the part of `area` for the nodes that leaves room for the frames, or `None` if the
/// service has no provider.
pub(super) fn inner(service: &ServiceQueues, area: Rect) -> Option<Rect> {
    let has_provider = service.machines.iter().any(|machine| machine.is_external);
    let size = (area.w - 1.5 * PADDING, area.h - TITLE - PADDING);
    let room = rect(area.x, area.y + TITLE, size.0, size.1);
    // Keep the rows close together, so that a frame holds little but its machines.
    let height = MAX_ROW * service.machines.len().max(3) as f32;
    has_provider.then(|| at_most(room, room.w, height))
}

/// Returns the two frames with their titles, or `None` if either would be empty or would enclose a
/// client.
pub(super) fn frames(
    service: &ServiceQueues,
    arrangement: &Arrangement,
    plan: &QueuePlan,
) -> Option<[(Rect, String); 2]> {
    let around = |is_external: bool| {
        let parts = arrangement.slots().zip(&plan.parts);
        let owned = parts.filter(|(slot, _)| {
            let machine = service.machines.get(slot.nodes[0].index());
            machine.is_some_and(|machine| machine.is_external == is_external)
        });
        owned.map(|(_, part)| part.bounds).reduce(union)
    };
    let ours = around(false)?;
    let theirs = around(true)?;
    // Each frame may take up to half of the gap between the two groups.
    let room = (theirs.x - ours.right()) / 2.0 - 2.0;
    let frame = |machines: Rect| {
        let padding = PADDING.max((MIN_WIDTH - machines.w) / 2.0).min(room);
        let padding = padding.min(1.5 * PADDING);
        let size = (machines.w + 2.0 * padding, machines.h + TITLE + PADDING);
        rect(machines.x - padding, machines.y - TITLE, size.0, size.1)
    };
    let frames = [
        (frame(ours), t!("You run this").into()),
        (frame(theirs), t!("They run this").into()),
    ];
    // A bypassed load balancer stands among the clients, whom no frame may enclose.
    let slots = arrangement.slots().zip(&plan.parts);
    let mut clients = slots.filter(|(slot, _)| slot.nodes[0].index() >= service.machines.len());
    (clients.all(|(_, part)| !part.bounds.intersects(frames[0].0))).then_some(frames)
}

fn union(one: Rect, other: Rect) -> Rect {
    let (x, y) = (one.x.min(other.x), one.y.min(other.y));
    let right = one.right().max(other.right());
    let bottom = one.bottom().max(other.bottom());
    rect(x, y, right - x, bottom - y)
}
