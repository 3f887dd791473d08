//! Finds the long intervals in which nothing happens, so that the space-time diagram can compress
//! them.
//!
//! The index grows with the run. It records each long gap between two events, and removes the gap
//! again if a message turns out to have been in flight during it.

use super::time_scale::{Break, TimeScale};
use quorumscope_engine::base::sorted::few_ascending;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::trace::{Event, EventId, EventKind, event_index};

/// The minimum length of an idle interval, in mean message delays.
const MIN_DELAYS: u64 = 12;
/// The most idle intervals that still count as exceptions. More than these are the run's normal
/// rhythm, as between heartbeats or blocks. In that case only intervals of at least [`UNUSUAL`]
/// times the median length are compressed.
const MAX_EXCEPTIONS: usize = 12;
const UNUSUAL: u64 = 8;
/// The maximum size of the index, which is needed because a run may be endless. Later time is drawn
/// at true scale.
const MAX_BREAKS: usize = 2_000;

/// An incremental index of the intervals without an event, a message in flight or work.
#[derive(Default)]
pub(crate) struct IdleTime {
    /// The first event that is not indexed yet.
    after: EventId,
    last: Time,
    busy_until: Time,
    gaps: Vec<Break>,
}

impl IdleTime {
    /// Indexes the new events of a run with this mean message `delay`.
    pub(crate) fn update(&mut self, events: &[Event], delay: Span) {
        for event in &events[event_index(events, self.after)..] {
            // Events that were dropped from the log leave no gap.
            let is_next = std::mem::replace(&mut self.after, event.id + 1) == event.id;
            let gap = Break {
                from: std::mem::replace(&mut self.last, event.at).max(self.busy_until),
                to: event.at,
            };
            if is_next && gap.span() >= delay.times(MIN_DELAYS) && self.gaps.len() < MAX_BREAKS {
                self.gaps.push(gap);
            }
            match event.kind {
                // The message was in flight during any gap that ends after it was sent.
                EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
                    while self.gaps.pop_if(|gap| gap.to > transit.sent).is_some() {}
                }
                EventKind::WorkBegun { until, .. } => self.busy_until = self.busy_until.max(until),
                _ => {}
            }
        }
    }

    /// Returns a time scale that compresses the idle intervals that have ended by `until`.
    pub(crate) fn scale(&self, until: Time, delay: Span) -> TimeScale {
        let ended = self.gaps.iter().take_while(|gap| gap.to <= until);
        let spans = few_ascending(ended.clone().map(|gap| gap.span().0));
        let min_span = if spans.len() > MAX_EXCEPTIONS {
            spans[spans.len() / 2] * UNUSUAL
        } else {
            0
        };
        let unusual = ended.filter(|gap| gap.span().0 >= min_span);
        // Each break leaves one message delay at true scale on both sides, and is drawn one and a
        // half delays wide.
        let breaks = Vec::from_iter(unusual.map(|gap| gap.inset(delay)));
        TimeScale::new(&breaks, 1.5 * delay.0 as f64)
    }
}
