//! Messages of a stretch: each copy from where it was sent to where it came.

pub(crate) use crate::analysis::space_time::Arrow;
use crate::engine::trace::Event;
use crate::engine::world::World;
use crate::export::Stretch;

/// The events of a stretch.
pub(crate) fn events(world: &dyn World, stretch: Stretch) -> &[Event] {
    let events = &world.event_log().events;
    let first = events.partition_point(|event| event.at < stretch.from);
    let after = events.partition_point(|event| event.at <= stretch.to);
    &events[first..after.max(first)]
}

/// The messages that ended in a stretch, in the order in which they did.
pub(crate) fn ended(world: &dyn World, stretch: Stretch) -> Vec<Arrow> {
    let arrows = events(world, stretch).iter().filter_map(Arrow::of);
    arrows.collect()
}

/// The messages that were under way at some instant of a stretch.
pub(crate) fn seen(world: &dyn World, stretch: Stretch) -> Vec<Arrow> {
    let events = &world.event_log().events;
    let first = events.partition_point(|event| event.at < stretch.from);
    let arrows = events[first..].iter().filter_map(Arrow::of);
    let seen = arrows.filter(|arrow| arrow.transit.sent <= stretch.to);
    seen.collect()
}
