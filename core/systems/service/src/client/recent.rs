//! Sliding-window statistics of a client's requests, for display only.
//!
//! Events are counted in a ring of buckets, one for each interval of 100 ms. A bucket is cleared
//! when the ring comes round to it again.

/// The length of one counting interval, in microseconds.
const INTERVAL: i64 = 100_000;
/// How many intervals make up the one-second window.
const WINDOW: i64 = 10;
/// The number of buckets: one for each interval of the window, plus one for the current interval.
const BUCKETS: i64 = WINDOW + 1;
/// How many completed requests are remembered.
pub(crate) const MAX_COMPLETED: usize = 32;

/// The kinds of counted events.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Count {
    First,
    Retry,
    Answered,
    Failed,
}

/// Counts for the last second, and the requests that completed last.
#[derive(Clone, Debug, Default)]
pub(crate) struct RecentStats {
    /// The newest interval that counted anything, by the client's own clock.
    newest: i64,
    counts: [[u32; 4]; BUCKETS as usize],
    /// A ring buffer with the numbers of the latest completed requests.
    completed: [u32; MAX_COMPLETED],
    written: usize,
}

const fn bucket(interval: i64) -> usize {
    interval.rem_euclid(BUCKETS) as usize
}

impl RecentStats {
    /// Counts an event at the local time `now`, after clearing the buckets of the intervals that
    /// have passed.
    pub(super) fn count(&mut self, counter: Count, now: i64) {
        let interval = now.div_euclid(INTERVAL);
        for passed in (self.newest + 1..=interval).take(BUCKETS as usize) {
            self.counts[bucket(passed)] = [0; 4];
        }
        if interval < self.newest {
            // The clock was set back.
            self.counts = Default::default();
        }
        self.newest = interval;
        self.counts[bucket(interval)][counter as usize] += 1;
    }

    pub(super) const fn complete(&mut self, number: u32) {
        self.completed[self.written % MAX_COMPLETED] = number;
        self.written += 1;
    }

    /// Returns the rate per second over the whole intervals of the last second.
    pub(crate) fn rate(&self, counter: Count, now: i64) -> f64 {
        let current = now.div_euclid(INTERVAL);
        let mut sum = 0;
        for interval in current - WINDOW..current {
            if (self.newest - WINDOW..=self.newest).contains(&interval) {
                sum += self.counts[bucket(interval)][counter as usize];
            }
        }
        // During the first second, scale up from the intervals that have passed.
        f64::from(sum) * WINDOW as f64 / current.clamp(1, WINDOW) as f64
    }

    /// Returns the numbers of the most recently completed requests, newest first.
    pub(crate) fn completed(&self) -> impl Iterator<Item = u32> {
        let kept = self.written.saturating_sub(MAX_COMPLETED)..self.written;
        kept.rev()
            .map(|index| self.completed[index % MAX_COMPLETED])
    }
}
