//! Small helpers that read facts from a run or a scenario, shared by the code of lessons.

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::metric;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind, Recipients, event_index};
use quorumscope_engine::world::World;

/// Returns the events up to the present instant that are still in the event log.
pub(crate) fn events(world: &dyn World) -> &[Event] {
    let events = &world.event_log().events;
    &events[..event_index(events, world.events())]
}

/// Returns the latency of each response in milliseconds, by client and then in request order.
pub(crate) fn took(world: &dyn World) -> Vec<f64> {
    metric::response_times(world).map(Span::ms).collect()
}

/// Counts the nodes that the script makes Byzantine at any time.
pub(crate) fn traitors(scenario: &Scenario) -> u32 {
    scenario.byzantine_by(Time::NEVER).count() as u32
}

/// Returns the recipient if the event sends a message to exactly one node.
pub(crate) const fn recipient(event: &Event) -> Option<NodeId> {
    match event.kind {
        EventKind::Sent {
            to: Recipients::One(node),
            ..
        } => Some(node),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::world::open;

    #[test]
    fn only_what_has_happened_is_found() {
        let mut world = open(&Scenario::default());
        world.record(true);
        world.run_until(Time::NEVER, u64::MAX);
        assert_eq!(took(&*world).len(), 5);
        let start = open(&Scenario::default()).save();
        world.load(&start);
        assert!(events(&*world).len() < 5 && took(&*world).is_empty());
    }
}
