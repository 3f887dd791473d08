//! Selects the events and message arrows that lie in a time range.

use crate::Stretch;
pub(crate) use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::trace::Event;
use quorumscope_engine::world::World;

/// Returns the events in a time range.
pub(crate) fn events(world: &dyn World, stretch: Stretch) -> &[Event] {
    let events = &world.event_log().events;
    let first = events.partition_point(|event| event.at < stretch.from);
    let after = events.partition_point(|event| event.at <= stretch.to);
    &events[first..after.max(first)]
}

/// Returns the messages that were delivered or lost in a time range, in the order in which they
/// ended.
pub(crate) fn ended(world: &dyn World, stretch: Stretch) -> Vec<MessageArrow> {
    let arrows = events(world, stretch).iter().filter_map(MessageArrow::of);
    arrows.collect()
}

/// Returns the messages that were in flight at some instant of a time range.
pub(crate) fn seen(world: &dyn World, stretch: Stretch) -> Vec<MessageArrow> {
    let events = &world.event_log().events;
    let first = events.partition_point(|event| event.at < stretch.from);
    let arrows = events[first..].iter().filter_map(MessageArrow::of);
    let seen = arrows.filter(|arrow| arrow.transit.sent <= stretch.to);
    seen.collect()
}
