//! A snapshot cache for fast seeking.
//!
//! A snapshot is taken every `spacing` events. At the memory cap every second one is dropped and
//! the spacing doubles, so no replay is longer than the spacing.

use quorumscope_engine::base::time::Time;

/// A cached snapshot.
#[derive(Clone, Debug)]
struct Entry<T> {
    events: u64,
    at: Time,
    bytes: usize,
    snapshot: T,
}

/// Snapshots in time order.
#[derive(Debug)]
pub(crate) struct SnapshotCache<T> {
    entries: Vec<Entry<T>>,
    spacing: u64,
    cap: usize,
}

impl<T> SnapshotCache<T> {
    /// Creates a cache that expects a snapshot every `spacing` events, and holds at most `cap`
    /// bytes.
    #[must_use]
    pub(crate) fn new(spacing: u64, cap: usize) -> Self {
        Self {
            entries: Vec::new(),
            spacing: spacing.max(1),
            cap,
        }
    }

    /// Returns whether a snapshot is due at this event count.
    #[must_use]
    pub(crate) fn is_due(&self, events: u64) -> bool {
        self.entries
            .last()
            .is_none_or(|last| events >= last.events + self.spacing)
    }

    /// Raises the spacing to at least `spacing` events.
    pub(crate) fn widen(&mut self, spacing: u64) {
        self.spacing = self.spacing.max(spacing);
    }

    /// Appends a snapshot.
    pub(crate) fn push(&mut self, events: u64, at: Time, bytes: usize, snapshot: T) {
        self.entries.push(Entry {
            events,
            at,
            bytes,
            snapshot,
        });
        self.thin_to(self.cap);
    }

    /// Drops snapshots until they fit into `bytes`.
    pub(crate) fn thin_to(&mut self, bytes: usize) {
        while self.entries.len() > 2 && self.bytes() > bytes {
            self.thin();
        }
    }

    /// Drops every second snapshot, and doubles the spacing.
    fn thin(&mut self) {
        let mut index = 0;
        self.entries.retain(|_| {
            index += 1;
            index % 2 == 1
        });
        self.spacing *= 2;
    }

    /// Returns the total size of the snapshots, in bytes.
    #[must_use]
    pub(crate) fn bytes(&self) -> usize {
        self.entries.iter().map(|entry| entry.bytes).sum()
    }

    /// Returns the last snapshot at or before `at`, with its event count.
    pub(crate) fn by_time(&self, at: Time) -> Option<(u64, &T)> {
        let after = self.entries.partition_point(|entry| entry.at <= at);
        Self::entry(self.entries.get(after.checked_sub(1)?)?)
    }

    /// Returns the last snapshot with at most `events` events, with its event count.
    pub(crate) fn by_events(&self, events: u64) -> Option<(u64, &T)> {
        let after = self.entries.partition_point(|entry| entry.events <= events);
        Self::entry(self.entries.get(after.checked_sub(1)?)?)
    }

    fn entry(entry: &Entry<T>) -> Option<(u64, &T)> {
        Some((entry.events, &entry.snapshot))
    }

    /// Returns a copy of the cache without the snapshots that have more than `events` events.
    #[must_use]
    pub(crate) fn until(&self, events: u64) -> Self
    where
        T: Clone,
    {
        let past = self.entries.partition_point(|entry| entry.events <= events);
        Self {
            entries: self.entries[..past].to_vec(),
            ..*self
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn filled(events: u64, cap: usize) -> SnapshotCache<u64> {
        let mut cache = SnapshotCache::new(10, cap);
        for event in 0..events {
            if cache.is_due(event) {
                cache.push(event, Time(event * 100), 1000, event);
            }
        }
        cache
    }

    #[test]
    fn memory_stays_under_the_cap_and_the_start_stays() {
        let cache = filled(100_000, 20_000);
        assert!(
            cache.entries.len() <= 20 && cache.entries.len() >= 10,
            "{}",
            cache.entries.len()
        );
        assert_eq!(cache.by_events(0), Some((0, &0)));
    }

    #[test]
    fn no_replay_is_longer_than_the_spacing() {
        let cache = filled(5_000, 20_000);
        for event in 0..5_000 {
            let (from, _) = cache.by_events(event).unwrap();
            assert!(from <= event && event - from <= cache.spacing, "{event}");
            let (from, _) = cache.by_time(Time(event * 100)).unwrap();
            assert!(from <= event);
        }
    }

    #[test]
    fn until_drops_later_snapshots() {
        let cache = filled(1_000, 1_000_000).until(500);
        assert_eq!(cache.by_events(999), Some((500, &500)));
        assert_eq!(cache.by_events(499), Some((490, &490)));
    }

    #[test]
    fn the_spacing_never_shrinks() {
        let mut cache = SnapshotCache::new(10, usize::MAX);
        cache.push(0, Time::ZERO, 1, ());
        cache.widen(50);
        cache.widen(20);
        assert!(!cache.is_due(49) && cache.is_due(50));
    }
}
