//! Chooses the caption and holds it long enough to be read.

use super::story::Story;
use super::{Line, Narrator, Tone};
use crate::run::delay::sampled_mean;
use crate::run::sorting::insertion_sort_by_key;
use crate::ui::Level;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::check::property::PropertyStatus;
use quorumscope_core::engine::trace::{Event, EventId, EventKind, event_index};

/// The wall time for each word: 200 words a minute.
const WORD_MS: f64 = 300.0;
/// The minimum wall time, in milliseconds, for which a line stays during playback.
const READ_MS: f64 = 1_200.0;
/// The minimum display time of an action's line, which has an undo button.
const ACTION_MS: f64 = 3_500.0;
/// How long a violation's caption stays, in milliseconds, before another violation may replace it;
/// `VIOLATION_MS` applies for any other line.
const NEXT_VIOLATION_MS: f64 = 2_200.0;
const VIOLATION_MS: f64 = 6_000.0;

/// A caption is stale once the newest event is later by both `STALE` and `STALE_HOPS` message
/// delays.
const STALE: Span = Span(500_000);
const STALE_HOPS: u64 = 10;

/// How far the newest event may be ahead of the caption.
#[must_use]
pub fn stale_after(narrator: &Narrator<'_>) -> Span {
    stale_span(sampled_mean(&narrator.scenario.latency))
}

/// The staleness threshold for a given mean message latency.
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
    let story = |level| Story::new(narrator, level, wanted);
    let events = narrator.events();
    let past = events[..event_index(events, event_count as EventId)]
        .iter()
        .rev();
    let mut past = past.take(story(Level::Paper).scan_limit());
    let last = past.find(|event| wanted(event))?.at;
    let fresh = |at: Time| last.since(at) <= stale_after(&narrator);
    if fresh(newest.map_or(Time::ZERO, |line| line.last.1)) {
        return None;
    }
    let finer = [Level::Steps, Level::Paper].into_iter();
    let lines = finer.filter(|finer| *finer > level);
    let mut lines = lines.filter_map(|finer| story(finer).newest(event_count, 1).pop());
    lines.find(|line| fresh(line.last.1))
}

/// Chooses the caption during playback.
#[derive(Clone, Debug, Default)]
pub struct Captioner {
    line: Option<Line>,
    /// The wall time at which the line appeared.
    since: f64,
    /// The wall time by which all lines so far can have been read.
    read_by: f64,
    /// The latest event shown.
    last_shown: Option<u64>,
    /// The time and property of the last violation shown.
    last_violation: Option<(Time, u8)>,
    /// Whether the line reports a violation.
    shows_violation: bool,
    /// Whether the user has jumped to another time since the line appeared.
    expired: bool,
}

impl Captioner {
    /// The current caption.
    #[must_use]
    pub const fn line(&self) -> Option<&Line> {
        self.line.as_ref()
    }

    /// The time of the action that the line reports, if any.
    #[must_use]
    pub fn action_time(&self) -> Option<Time> {
        let line = self.line.as_ref()?;
        (line.tone == Tone::Action).then_some(line.at)
    }

    /// Whether a line was already shown or skipped.
    #[must_use]
    pub fn is_past(&self, line: &Line) -> bool {
        Some(line.id) <= self.last_shown
    }

    /// During playback, moves on once the current line's reading time is over.
    ///
    /// `recent` holds the latest lines and `violated` each property's first violation, both oldest
    /// first.
    pub fn advance(&mut self, wall: f64, recent: &[Line], violated: &[Violation]) {
        if self.expired {
            return self.jump(wall, recent.last().cloned(), violated);
        }
        let elapsed = (wall - self.since).max(0.0);
        let next = violated
            .iter()
            .find(|b| Some(b.sort_key()) > self.last_violation);
        let hold_ms = match (self.shows_violation, next.is_some()) {
            (false, true) => 0.0,
            (true, true) => NEXT_VIOLATION_MS,
            (true, false) => VIOLATION_MS,
            (false, false) if self.action_time().is_some() => ACTION_MS,
            (false, false) => READ_MS,
        };
        if self.line.is_some() && (elapsed < hold_ms || next.is_none() && wall < self.read_by) {
            return;
        }
        if let Some(violated) = next {
            self.last_violation = Some(violated.sort_key());
            self.shows_violation = true;
            return self.show(wall, Some(violated.line.clone()));
        }
        let last_shown = self.last_shown;
        let is_new = |line: &&Line| last_shown.is_none_or(|last_shown| line.id > last_shown);
        // An action is never passed over. Of the others, a single lost message says least.
        let mut new = recent.iter().filter(is_new);
        let action = new.clone().find(|line| line.tone == Tone::Action);
        let step = new.rfind(|line| line.tone != Tone::Lost);
        let next = action.or(step).or(recent.last()).cloned();
        let next = next.map(|line| match line.tone {
            Tone::Violation | Tone::Action => line,
            _ => Line { why: None, ..line },
        });
        if next.as_ref().map(|line| line.id) != self.line.as_ref().map(|line| line.id) {
            self.shows_violation = false;
            self.show(wall, next);
        }
    }

    /// Shows the newest line at once, after a seek or while paused.
    pub fn jump(&mut self, wall: f64, newest: Option<Line>, violated: &[Violation]) {
        self.last_violation = violated.last().map(Violation::sort_key);
        self.shows_violation = false;
        self.last_shown = None;
        (self.expired, self.read_by) = (false, wall);
        self.show(wall, newest);
    }

    /// Drops the line after a seek, so that it is not held for its reading time at another instant.
    pub(crate) fn expire(&mut self) {
        self.expired = true;
    }

    fn show(&mut self, wall: f64, line: Option<Line>) {
        self.since = wall;
        self.read_by =
            self.read_by.max(wall) + WORD_MS * line.as_ref().map_or(0, Line::words) as f64;
        self.last_shown = line.as_ref().map(|line| line.id).max(self.last_shown);
        self.line = line;
    }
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

/// Each property's first violation so far, in time order.
#[must_use]
pub fn violations(narrator: &Narrator<'_>) -> Vec<Violation> {
    let all = narrator.properties.iter().enumerate();
    let mut found: Vec<Violation> = all
        .filter_map(|(index, property)| {
            let line = first_violation(narrator, index as u8, property)?;
            Some(Violation {
                property_index: index as u8,
                severity: property.promise.gravity,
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
    let from = events.partition_point(|event| event.at < at);
    let mut simultaneous = events[from..].iter().take_while(|event| event.at == at);
    let is_violation = |kind: &EventKind| matches!(kind, EventKind::Broken { promise: property, .. } if *property == index);
    narrator.narrate(
        simultaneous.find(|event| is_violation(&event.what))?,
        Level::Summary,
    )
}

/// The earliest of the most severe violations.
#[must_use]
pub fn most_severe(violated: &[Violation]) -> Option<&Violation> {
    violated
        .iter()
        .rev()
        .max_by_key(|violated| violated.severity)
}

#[cfg(test)]
mod tests;
