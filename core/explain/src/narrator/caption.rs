//! Finds the candidates for the caption of a paused run: a recent line of narration, and the
//! violations so far.
//!
//! The newest line at the chosen level of detail may be far in the past. Such a line is *stale*,
//! and a line from a more detailed level replaces it.

use super::story::NarratedLog;
use super::{Line, Narrator};
use crate::narrator::Level;
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::trace::{Event, EventId, EventKind, event_index};

/// A caption is stale once the newest event is later by both `STALE` and `STALE_HOPS` message
/// delays.
const STALE: Span = Span(500_000);
const STALE_HOPS: u64 = 10;

/// Returns how far the newest event may be ahead of the caption before the caption is stale.
#[must_use]
pub fn stale_after(narrator: &Narrator<'_>) -> Span {
    stale_span(narrator.scenario.latency.sampled_mean())
}

/// Returns the staleness threshold for a given mean message latency.
#[must_use]
pub fn stale_span(latency: Span) -> Span {
    Span(STALE.0.max(STALE_HOPS * latency.0))
}

/// If the `newest` line is stale after `event_count` events, returns a fresh one from the nearest
/// more detailed level.
#[must_use]
pub fn fallback(
    narrator: Narrator<'_>,
    level: Level,
    wanted: &dyn Fn(&Event) -> bool,
    event_count: usize,
    newest: Option<&Line>,
) -> Option<Line> {
    let story = |level| NarratedLog::new(narrator, level, wanted);
    let events = narrator.events();
    // Find the time of the newest event that passes the filter.
    let past = events[..event_index(events, event_count as EventId)]
        .iter()
        .rev();
    let mut past = past.take(story(Level::Paper).scan_limit());
    let newest_event_at = past.find(|event| wanted(event))?.at;
    let fresh = |at: Time| newest_event_at.since(at) <= stale_after(&narrator);
    if fresh(newest.map_or(Time::ZERO, |line| line.last.1)) {
        return None;
    }
    // The line is stale, so try the more detailed levels in turn.
    let finer = [Level::Steps, Level::Paper].into_iter();
    let finer_lines = finer.filter(|finer| *finer > level);
    let mut finer_lines = finer_lines.filter_map(|finer| story(finer).newest(event_count, 1).pop());
    finer_lines.find(|line| fresh(line.last.1))
}

/// The first violation of a property.
#[derive(Clone, Debug)]
pub struct Violation {
    /// The index of the property.
    pub property_index: u8,
    /// The property's severity.
    pub severity: u8,
    /// The caption line.
    pub line: Line,
}

impl Violation {
    fn sort_key(&self) -> (Time, u8) {
        (self.line.at, self.property_index)
    }
}

/// Returns each property's first violation so far, in time order.
#[must_use]
pub fn violations(narrator: &Narrator<'_>) -> Vec<Violation> {
    let properties = narrator.properties.iter().enumerate();
    let mut found: Vec<Violation> = properties
        .filter_map(|(index, property)| {
            let line = first_violation(narrator, index as u8, property)?;
            Some(Violation {
                property_index: index as u8,
                severity: property.promise.severity,
                line,
            })
        })
        .collect();
    insertion_sort_by_key(&mut found, Violation::sort_key);
    found
}

/// Narrates a property's first violation. Liveness violations have no event.
fn first_violation(narrator: &Narrator<'_>, index: u8, property: &PropertyStatus) -> Option<Line> {
    let at = property.witnesses.first()?.at;
    let events = narrator.events();
    let start_index = events.partition_point(|event| event.at < at);
    let mut simultaneous = events[start_index..]
        .iter()
        .take_while(|event| event.at == at);
    let is_violation = |kind: &EventKind| matches!(kind, EventKind::Violated { property, .. } if *property == index);
    narrator.narrate(
        simultaneous.find(|event| is_violation(&event.kind))?,
        Level::Summary,
    )
}

/// Returns the earliest of the most severe violations.
#[must_use]
pub fn most_severe(violated: &[Violation]) -> Option<&Violation> {
    // Among equals, `max_by_key` returns the last, so the search runs backwards.
    violated
        .iter()
        .rev()
        .max_by_key(|violated| violated.severity)
}
