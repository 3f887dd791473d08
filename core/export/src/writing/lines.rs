//! Streams the formats that have one line per event.

use crate::exercise::reveals_fault;
use crate::formats::events_csv;
use crate::{Format, Stretch, Way};
use quorumscope_engine::analysis::logical_time::timeline::LogicalTimeline;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{EventId, event_index};
use quorumscope_engine::world::World;

/// The state of a streaming export.
pub(crate) struct Lines {
    way: Way,
    /// The first event that has not been read yet.
    next: EventId,
    /// The logical timeline, if the lines carry logical time and no event has been missed.
    timeline: Option<LogicalTimeline>,
    /// Whether the lines end with the name of the node.
    named: bool,
    /// Whether faults and violations are left out.
    is_exercise: bool,
}

impl Lines {
    pub(crate) fn new(format: &Format, scenario: &Scenario) -> Self {
        let is_events_csv =
            [events_csv::EVENTS_CSV.name, events_csv::EXERCISE.name].contains(&format.name);
        Self {
            way: format.write,
            next: 0,
            is_exercise: format.is_exercise(),
            timeline: LogicalTimeline::new(scenario).filter(|_| is_events_csv),
            named: is_events_csv && events_csv::has_names(scenario),
        }
    }

    /// Returns the lines of the events that are new since the last call and lie in the time range.
    pub(crate) fn more(&mut self, world: &dyn World, stretch: Stretch) -> String {
        let mut text = String::new();
        let Way::Lines(_, line) = self.way else {
            return text;
        };
        let events = &world.event_log().events;
        let scenario = world.scenario();
        // The timeline needs every event, so it is dropped if some were evicted before they were
        // read.
        if events.first().is_some_and(|first| first.id > self.next) {
            self.timeline = None;
        }
        for event in &events[event_index(events, self.next)..] {
            self.next = event.id + 1;
            if let Some(timeline) = &mut self.timeline {
                timeline.read(event, scenario);
            }
            if stretch.holds(event.at) && !(self.is_exercise && reveals_fault(event)) {
                text += &match &self.timeline {
                    Some(timeline) => events_csv::stamped_line(event, scenario.spec, timeline),
                    None => line(event, scenario.spec),
                };
                if self.named {
                    events_csv::add_name(&mut text, scenario.membership.given_name(event.node));
                }
            }
        }
        text
    }
}
