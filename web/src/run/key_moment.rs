//! The most informative instant of a run, for a thumbnail.

use crate::run::present::Present;
use crate::run::session::Session;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::trace::event_log::EventLog;
use quorumscope_core::engine::trace::{EventKind, Transit};

/// A run is looked through this often for a while, and no further.
const LOOKS: usize = 60;
/// Messages that leave so long after the last order still have to do with it.
const AFTER: Span = Span(3_000_000);

/// The run of a scenario at that instant.
#[must_use]
pub fn present(scenario: &Scenario) -> Present {
    let mut session = Session::open(scenario);
    let mut looks = 0;
    session.explore(&mut || {
        looks += 1;
        looks < LOOKS
    });
    let at = session.reader().event_log(instant);
    session.seek(at);
    session.pursue(&mut || true);
    session.present(Span::ZERO)
}

/// Where a promise breaks, or else where most is under way after the last order.
fn instant(run: &EventLog) -> Time {
    let mut events = run.events.iter();
    let broken = |what: &EventKind| matches!(what, EventKind::Broken { .. });
    if let Some(event) = events.find(|event| broken(&event.what)) {
        return event.at;
    }
    let mut past = run.events.iter().rev();
    let last = past.find(|event| matches!(event.what, EventKind::Ordered(_)));
    let from = last.map_or(Time::ZERO, |event| event.at);
    let flights = run.events.iter().filter_map(|event| match event.what {
        EventKind::Delivered(transit) => Some((transit, event.at)),
        _ => None,
    });
    let after =
        |(transit, _): &(Transit, Time)| transit.sent >= from && transit.sent < from + AFTER;
    busiest(flights.filter(after)).unwrap_or(from)
}

/// The middle of the stretch in which most messages are under way.
fn busiest(flights: impl Iterator<Item = (Transit, Time)>) -> Option<Time> {
    let mut turns: Vec<(Time, i32)> = flights
        .flat_map(|(transit, lands)| [(transit.sent, 1), (lands, -1)])
        .collect();
    turns.sort_unstable();
    let (mut now, mut best) = (0, (0, None));
    for (index, (at, turn)) in turns.iter().enumerate() {
        now += turn;
        let until = turns.get(index + 1).map_or(*at, |(next, _)| *next);
        if now > best.0 && until > *at {
            best = (now, Some(Time((at.0 + until.0) / 2)));
        }
    }
    best.1
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_core::systems::presets;

    #[test]
    fn a_picture_shows_what_the_run_is_about() {
        let at = |name: &str| present(&presets::find(name).expect("a preset").scenario());
        let normal = at("normal-case");
        assert!(normal.flights.len() > 6, "{}", normal.flights.len());
        let broken = at("two-of-four");
        assert!(broken.promises.iter().any(|property| !property.holds()));
        let crashed = at("crashed-primary");
        assert!(!crashed.actors[0].condition.up && !crashed.flights.is_empty());
    }
}
