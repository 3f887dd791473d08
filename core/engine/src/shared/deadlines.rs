//! A queue of deadlines that lets all of a node's timeouts share one timer.
//!
//! A node adds and cancels deadlines, and then calls [`Deadlines::arm`] to set the timer for the
//! earliest. When the timer expires, the node calls [`Deadlines::fired`], and then
//! [`Deadlines::due`] until no deadline is left to handle.
//!
//! Deadlines are measured on the node's local clock.

use super::table::SortedMap;
use crate::base::time::Span;
use crate::model::protocol::{Out, Protocol};

/// Pending deadlines, each with a key that identifies its purpose.
#[derive(Clone, Debug)]
pub struct Deadlines<K> {
    /// The deadlines by due time and key, each with the span for which it was set.
    all: SortedMap<(i64, K), Span>,
    /// The deadline for which the timer is set, if any.
    armed: Option<i64>,
}

impl<K: Ord + Copy> Default for Deadlines<K> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: Ord + Copy> Deadlines<K> {
    /// Creates an empty queue.
    pub const fn new() -> Self {
        Self {
            all: SortedMap::new(),
            armed: None,
        }
    }

    /// Adds a deadline `span` after `now`, and returns it for use with [`Self::cancel`].
    pub fn set(&mut self, now: i64, span: Span, key: K) -> i64 {
        let due = now.saturating_add_unsigned(span.0);
        self.all.insert((due, key), span);
        due
    }

    /// Cancels a deadline.
    pub fn cancel(&mut self, due: i64, key: K) {
        self.all.remove((due, key));
    }

    /// Handles the timer's expiry, and returns the time to pass to [`Self::due`].
    ///
    /// The deadline for which the timer was set counts as due, whatever the clock says.
    pub fn fired(&mut self, now: i64) -> i64 {
        let armed = self.armed.take();
        armed.map_or(now, |armed| armed.max(now))
    }

    /// Returns the deadline for which the timer is set and its key, unless that deadline was
    /// cancelled.
    #[must_use]
    pub fn awaited(&self) -> Option<(i64, K)> {
        let (due, key) = self.all.first()?;
        (due <= self.armed?).then_some((due, key))
    }

    /// Returns the remaining fraction of the earliest deadline whose key is `wanted`, for display
    /// on the stage.
    #[must_use]
    pub fn left(&self, now: i64, wanted: impl Fn(K) -> bool) -> Option<f32> {
        let ((due, _), span) = self.all.iter().find(|((_, key), _)| wanted(*key))?;
        (span.0 > 0).then(|| due.saturating_sub(now).max(0) as f32 / span.0 as f32)
    }

    /// Removes the earliest deadline if it is due, and returns its key.
    pub fn due(&mut self, now: i64) -> Option<K> {
        let (due, key) = self.all.first()?;
        if due > now {
            return None;
        }
        self.all.remove((due, key));
        Some(key)
    }

    /// Works like [`Self::arm`], but resets the timer so that it never expires for a cancelled
    /// deadline.
    pub(crate) fn arm_exactly<P: Protocol>(&mut self, now: i64, timer: P::Timer, out: &mut Out<P>) {
        if self.all.first().is_some() && self.awaited().is_none() {
            self.armed = None;
        }
        self.arm(now, timer, out);
    }

    /// Sets `timer` for the next deadline. A timer that is set for an earlier, cancelled deadline
    /// is left to expire.
    pub fn arm<P: Protocol>(&mut self, now: i64, timer: P::Timer, out: &mut Out<P>) {
        match (self.all.first(), self.armed) {
            (None, Some(_)) => {
                out.cancel_timer(timer);
                self.armed = None;
            }
            (Some((due, _)), armed) if armed.is_none_or(|armed| due < armed) => {
                out.set_timer(timer, Span(due.saturating_sub(now).max(0) as u64));
                self.armed = Some(due);
            }
            _ => {}
        }
    }
}
