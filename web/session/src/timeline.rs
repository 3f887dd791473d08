//! Builds the timeline's axis, which covers a whole run but compresses its long lulls.
//!
//! A *lull* is an interval without news. It has no events at all, or only heartbeats, retries and
//! elections that keep failing. At true scale, one long lull would squeeze everything of interest
//! into a corner of the timeline. `Lulls` records the longest lulls as the run grows, and builds a
//! [`Timeline`] in which each is shrunk to a short break.

use super::time_scale::{Break, TimeScale};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{Claim, Label};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_explain::repeats::SendCounts;

/// How many sends of the same message count as news, regardless of view or term. Each script action
/// resets the count.
const FRESH_SENDS: u32 = 3;
/// The most lulls that a timeline compresses.
const MAX_BREAKS: usize = 6;
/// A lull is compressed if it would take more than this share of the timeline, and lasts more than
/// `MIN_DELAYS` message delays.
const MAX_SHARE: f64 = 0.25;
const MIN_DELAYS: u64 = 12;
/// The width of a compressed lull, as a share of the time that is drawn at true scale.
const BREAK_SHARE: f64 = 0.12;

/// An incremental index of a run's longest lulls.
#[derive(Default)]
pub(crate) struct Lulls {
    sends: SendCounts,
    /// The time of the last news. `quiet_since` is the time at which the messages sent by then had
    /// arrived.
    last_news: Time,
    quiet_since: Time,
    longest: Vec<Break>,
}

impl Lulls {
    /// Indexes the next event.
    pub(crate) fn observe(&mut self, event: &Event) {
        let is_news = match event.kind {
            EventKind::Sent { label, .. } => {
                self.sends.count(event, Label { view: 0, ..label }) < FRESH_SENDS
            }
            // The arrival of a message that was sent by the last news ends a lull, but is no news
            // itself.
            EventKind::Delivered(transit) if transit.sent <= self.last_news => {
                return self.end_lull(event.at);
            }
            EventKind::ActionStarted(_) | EventKind::ActionEnded(_) => {
                self.sends = SendCounts::default();
                true
            }
            // An election is news only through its messages.
            EventKind::Claimed(ref claim) => !matches!(
                claim,
                Claim::Entered { .. } | Claim::RoundChangeRequested { .. } | Claim::Voted { .. }
            ),
            EventKind::Delivered(_)
            | EventKind::Dropped(..)
            | EventKind::TimerSet { .. }
            | EventKind::TimerCancelled { .. }
            | EventKind::TimerFired { .. }
            | EventKind::RuleApplied(..) => false,
            _ => true,
        };
        if is_news {
            self.last_news = event.at;
            self.end_lull(event.at);
        }
    }

    /// Ends the current lull at `to`, and keeps it if it is among the longest.
    fn end_lull(&mut self, to: Time) {
        let from = std::mem::replace(&mut self.quiet_since, to);
        if from >= to {
            return;
        }
        let lull = Break { from, to };
        let shortest = self.longest.get(MAX_BREAKS - 1);
        if shortest.is_none_or(|shortest| shortest.span() < lull.span()) {
            self.longest.push(lull);
            sort_longest_first(&mut self.longest);
            self.longest.truncate(MAX_BREAKS);
        }
    }

    /// Returns the axis up to `end`, for a run with this mean message `delay`. The instants in
    /// `marked` stay at true scale.
    pub(crate) fn timeline(&self, end: Time, delay: Span, marked: &[Time]) -> Timeline {
        let mut lulls = self.longest.clone();
        lulls.push(Break {
            from: self.quiet_since,
            to: end,
        });
        // A marked instant splits the lull that contains it.
        for &at in marked {
            if let Some(lull) = lulls.iter_mut().find(|lull| lull.from < at && at < lull.to) {
                let to = std::mem::replace(&mut lull.to, at);
                lulls.push(Break { from: at, to });
            }
        }
        lulls.retain(|lull| lull.to <= end);
        sort_longest_first(&mut lulls);
        // Compress the longest lulls first. Each keeps two message delays at true scale on both
        // sides.
        let mut breaks = Vec::new();
        let mut uncompressed = end.0 as f64;
        for lull in lulls.into_iter().take(MAX_BREAKS) {
            let span = lull.span().0;
            let compressed = lull.inset(delay.times(2));
            if span > delay.0 * MIN_DELAYS && span as f64 > uncompressed * MAX_SHARE {
                uncompressed -= compressed.span().0 as f64;
                breaks.push(compressed);
            }
        }
        insertion_sort_by_key(&mut breaks, |lull| lull.from);
        Timeline {
            scale: TimeScale::new(&breaks, uncompressed * BREAK_SHARE),
            end,
        }
    }
}

fn sort_longest_first(lulls: &mut [Break]) {
    insertion_sort_by_key(lulls, |lull| std::cmp::Reverse(lull.span()));
}

/// Maps the times of a run to fractions of the timeline, and back.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Timeline {
    scale: TimeScale,
    end: Time,
}

impl Timeline {
    /// Creates a timeline without compressed intervals.
    pub fn linear(end: Time) -> Self {
        Self {
            end,
            ..Self::default()
        }
    }

    /// Returns the time at the right end of the timeline.
    #[must_use]
    pub const fn end(&self) -> Time {
        self.end
    }

    fn length(&self) -> f64 {
        self.scale.position(self.end.0.max(1) as f64)
    }

    /// Returns where a time lies on the timeline, from 0 to 1. Times after the end yield 1.
    #[must_use]
    pub fn fraction(&self, at: Time) -> f64 {
        (self.scale.position(at.0 as f64) / self.length()).min(1.0)
    }

    /// Returns the time at a fraction of the timeline's length.
    #[must_use]
    pub fn time_at(&self, fraction: f64) -> Time {
        Time((self.scale.time(fraction * self.length()) + 0.5) as u64)
    }

    /// Returns the compressed intervals, in order.
    pub fn breaks(&self) -> impl Iterator<Item = Break> {
        self.scale.breaks()
    }
}
