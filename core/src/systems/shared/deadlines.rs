//! All that a node waits for, on one timer for the next deadline.
//!
//! A node measures how long it waited by its own clock, as by a stopwatch.

use super::table::Table;
use crate::engine::base::time::Span;
use crate::engine::model::protocol::{Out, Protocol};

/// Deadlines by what they are for.
#[derive(Clone, Debug)]
pub(in crate::systems) struct Deadlines<K> {
    all: Table<(i64, K), ()>,
    /// The deadline that the timer runs for, if it runs.
    armed: Option<i64>,
}

impl<K: Ord + Copy> Deadlines<K> {
    pub(in crate::systems) const fn new() -> Self {
        Self {
            all: Table::new(),
            armed: None,
        }
    }

    /// Waits for a span from now on: the deadline, by which it can be dropped.
    pub(in crate::systems) fn set(&mut self, now: i64, span: Span, key: K) -> i64 {
        let due = now.saturating_add_unsigned(span.0);
        self.all.insert((due, key), ());
        due
    }

    /// Waits no longer.
    pub(in crate::systems) fn drop(&mut self, due: i64, key: K) {
        self.all.remove((due, key));
    }

    /// The timer ran out: what it was for is due, whatever the clock says. The instant to go by.
    pub(in crate::systems) fn fired(&mut self, now: i64) -> i64 {
        let armed = self.armed.take();
        armed.map_or(now, |armed| armed.max(now))
    }

    /// Takes something that is due.
    pub(in crate::systems) fn due(&mut self, now: i64) -> Option<K> {
        let (due, key) = self.all.first()?;
        if due > now {
            return None;
        }
        self.all.remove((due, key));
        Some(key)
    }

    /// Lets `timer` run for the next deadline. One that runs for an earlier deadline, which was
    /// dropped, is left to run out.
    pub(in crate::systems) fn arm<P: Protocol>(
        &mut self,
        now: i64,
        timer: P::Timer,
        out: &mut Out<P>,
    ) {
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
