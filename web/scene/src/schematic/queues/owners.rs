//! Delegation: one frame around the machines of the service, and one around those of its providers.

use super::plan::QueuePlan;
use crate::geometry::{Rect, rect};
use crate::schematic::at_most;
use quorumscope_engine::drawing::schematic::ServiceQueues;
use quorumscope_engine::drawing::stage::Arrangement;
use quorumscope_engine::t;

/// The room of a frame above its machines, which holds its title, and at most on its other sides.
const TITLE: f32 = 26.0;
const PADDING: f32 = 12.0;
const MAX_ROW: f32 = 50.0;
/// A title fits into a frame of this width.
const MIN_WIDTH: f32 = 92.0;

/// The area for the nodes that leaves room for the frames, if the service has a provider.
pub(super) fn inner(service: &ServiceQueues, area: Rect) -> Option<Rect> {
    let has_provider = service.machines.iter().any(|machine| machine.is_external);
    let size = (area.w - 1.5 * PADDING, area.h - TITLE - PADDING);
    let room = rect(area.x, area.y + TITLE, size.0, size.1);
    // Rows stay close, so that a frame holds little else.
    let height = MAX_ROW * service.machines.len().max(3) as f32;
    has_provider.then(|| at_most(room, room.w, height))
}

/// The frames with their titles.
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
