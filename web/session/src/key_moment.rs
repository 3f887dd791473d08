//! Finds the most informative instant of a run, for a thumbnail.
//!
//! A violation is the most informative moment. In a run without one, the thumbnail shows the
//! busiest moment after the script's last action, when the effects of that action are visible as
//! messages in flight.

use crate::present::Present;
use crate::session::Session;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{EventKind, Transit};

/// The maximum number of time slices to simulate.
const MAX_SLICES: usize = 60;
/// Messages sent within this time of the last script action count as its effects.
const EFFECT_WINDOW: Span = Span(3_000_000);

/// Simulates a scenario for a bounded number of slices, and returns the state of the run at its key
/// instant.
#[must_use]
pub fn present(scenario: &Scenario) -> Present {
    let mut session = Session::open(scenario);
    let mut slices = 0;
    session.precompute(&mut || {
        slices += 1;
        slices < MAX_SLICES
    });
    let at = session.reader().event_log(key_instant);
    session.seek(at);
    session.continue_move(&mut || true);
    session.present(Span::ZERO)
}

/// Returns the time of the first violation. Without a violation, returns the time after the last
/// script action at which the most messages are in flight.
fn key_instant(run: &EventLog) -> Time {
    let mut events = run.events.iter();
    let violated = |kind: &EventKind| matches!(kind, EventKind::Violated { .. });
    if let Some(event) = events.find(|event| violated(&event.kind)) {
        return event.at;
    }
    let mut latest_first = run.events.iter().rev();
    let last_action = latest_first.find(|event| matches!(event.kind, EventKind::ActionStarted(_)));
    let from = last_action.map_or(Time::ZERO, |event| event.at);
    let flights = run.events.iter().filter_map(|event| match event.kind {
        EventKind::Delivered(transit) => Some((transit, event.at)),
        _ => None,
    });
    let after = |(transit, _): &(Transit, Time)| {
        transit.sent >= from && transit.sent < from + EFFECT_WINDOW
    };
    busiest(flights.filter(after)).unwrap_or(from)
}

/// Returns the middle of the interval in which the most messages are in flight. Each item of
/// `flights` is a message and its arrival time.
fn busiest(flights: impl Iterator<Item = (Transit, Time)>) -> Option<Time> {
    // Sweep over the sends and arrivals in order of time, counting the messages in flight.
    let mut deltas: Vec<(Time, i32)> = flights
        .flat_map(|(transit, arrival)| [(transit.sent, 1), (arrival, -1)])
        .collect();
    deltas.sort_unstable();
    let mut in_flight = 0;
    let mut best = (0, None);
    for (index, (at, delta)) in deltas.iter().enumerate() {
        in_flight += delta;
        let until = deltas.get(index + 1).map_or(*at, |(next, _)| *next);
        if in_flight > best.0 && until > *at {
            best = (in_flight, Some(Time((at.0 + until.0) / 2)));
        }
    }
    best.1
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_systems::presets;

    #[test]
    fn the_key_moment_shows_the_point_of_a_run() {
        let at = |name: &str| present(&presets::find(name).expect("a preset").scenario());
        let normal = at("normal-case");
        assert!(normal.flights.len() > 6, "{}", normal.flights.len());
        let violated = at("two-of-four");
        assert!(violated.properties.iter().any(|property| !property.holds()));
        let crashed = at("crashed-primary");
        assert!(!crashed.actors[0].status.up && !crashed.flights.is_empty());
    }
}
