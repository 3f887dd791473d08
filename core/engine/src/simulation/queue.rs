//! The event queue, which yields the scheduled events in order of time.
//!
//! A run can have a million pending events, and most of them are due soon. The queue therefore
//! sorts only what is imminent, like a ladder queue (Tang, Goh & Thng, TOMACS 2005). Time is
//! divided into *buckets* of 256 microseconds and *pages* of 256 buckets, and entries wait in three
//! tiers:
//!
//! - The *list* is sorted, and holds the entries before a bucket called the horizon.
//! - The *ring* holds the entries from the horizon to the end of the next page, in unsorted slots.
//! - The *far* tier holds all later entries, in unsorted pages.
//!
//! If few entries wait, or all arrive in order, the list covers the ring's range and nothing is
//! ever sorted. If many wait, the list holds one slot of the ring at a time.
//!
//! Order is part of the contract: entries come out by time, and first in, first out within an
//! instant. This holds because an instant belongs to one tier at a time, and moves between tiers
//! whole and in order. Only [`Late`] shares instants with the list, and its entries are newer.

mod far;
mod late;
mod ring;

use crate::base::time::Time;
use far::Far;
use late::Late;
use ring::{BucketRing, COARSE};

/// A bucket is 2^8 microseconds wide.
const WIDTH: u32 = 8;
/// The number of distinct timestamps in a bucket.
const INSTANTS: usize = 1 << WIDTH;
/// A page is 2^8 buckets long. Together, the list and the ring cover the current page and the next.
const PAGE: u32 = 8;
/// The most entries that an insertion into the list may shift.
const MAX_SHIFT: usize = 24;

/// An item, packed into the lower 52 bits.
pub(crate) type Word = u64;
/// A due time and its item.
pub(crate) type Entry = (Time, Word);

/// A queue ordered by time, which is first in, first out within an instant. Buckets are counted
/// from time zero.
#[derive(Clone, Debug)]
pub(crate) struct EventQueue {
    /// The current bucket, which is the bucket of the last entry popped.
    bucket: u64,
    /// The sorted entries that are due before the horizon.
    list: Vec<Entry>,
    /// The index of the first entry in `list` that has not been popped.
    next: usize,
    /// New entries for the current bucket that would have shifted too many entries in the list.
    late: Late,
    /// The first bucket that belongs to the ring. The horizon is always after the current bucket.
    horizon: u64,
    ring: BucketRing,
    /// The first bucket of the far tier.
    end: u64,
    far: Far,
}

impl EventQueue {
    pub(crate) fn new() -> Self {
        Self::starting(0, COARSE)
    }

    /// Creates an empty queue whose current bucket is `bucket`.
    fn starting(bucket: u64, grain: u64) -> Self {
        Self {
            bucket,
            list: Vec::new(),
            next: 0,
            late: Late::new(),
            horizon: end_from(bucket),
            ring: BucketRing::new(grain),
            end: end_from(bucket),
            far: Far::default(),
        }
    }

    /// Returns the approximate size of a clone in bytes.
    pub(crate) fn bytes(&self) -> usize {
        let far: usize = self.far.pages().map(Vec::len).sum();
        self.ring.bytes() + (self.list.len() + self.late.waiting + far) * size_of::<Entry>()
    }

    /// Enqueues `word` after all entries already due at `at`.
    #[inline(always)]
    pub(crate) fn push(&mut self, at: Time, word: Word) {
        debug_assert!(word >> 52 == 0, "an item fits in 52 bits");
        if bucket_of(at) < self.horizon {
            self.push_soon(at, word);
        } else if bucket_of(at) < self.end {
            self.ring.push(at, word);
        } else {
            self.far.push(bucket_of(at) >> PAGE, (at, word));
        }
    }

    /// Enqueues an entry that is due before the horizon, directly into the list if that is cheap.
    #[inline(never)]
    fn push_soon(&mut self, at: Time, word: Word) {
        let len = self.list.len();
        let shifts_too_many = len - self.next > MAX_SHIFT && self.list[len - MAX_SHIFT].0 > at;
        // While late entries wait, new entries of the current bucket must join them, to keep their
        // order.
        let first_listed_bucket = self.bucket + u64::from(self.late.waiting > 0);
        if shifts_too_many || bucket_of(at) < first_listed_bucket {
            return self.push_slow(at, word);
        }
        if len == self.list.capacity() {
            self.make_room();
        }
        insert(&mut self.list, self.next, (at, word));
    }

    /// Discards popped entries, and reserves capacity for as many again as remain.
    #[cold]
    fn make_room(&mut self) {
        self.list.drain(..std::mem::take(&mut self.next));
        self.list.reserve(self.list.len() + 4 * MAX_SHIFT);
    }

    /// Enqueues an entry that is due before the horizon but does not belong near the list's end.
    #[inline(never)]
    fn push_slow(&mut self, at: Time, word: Word) {
        let bucket = bucket_of(at);
        let is_slot_being_popped = self.next > 0 && self.ring.first_with(bucket) <= self.bucket;
        if bucket == self.bucket {
            self.late.push(at, word);
        } else if bucket < self.bucket || is_slot_being_popped {
            // This rare case rebuilds the whole queue.
            let mut entries = self.entries();
            entries.push((at, word));
            if bucket < self.bucket {
                self.bucket = bucket;
            } else {
                // With delays this short, a slot would be re-sorted for each of its buckets.
                self.ring.grain = 1;
            }
            self.replace(&entries);
        } else {
            // Too many entries for the list: the ring takes over from this bucket on.
            self.horizon = bucket;
            let staying = self
                .listed()
                .partition_point(|(at, _)| bucket_of(*at) < bucket);
            self.list.push((at, word));
            for (at, word) in self.list.drain(self.next + staying..) {
                self.ring.push(at, word);
            }
        }
    }

    /// Pops the first live entry, if it is due by `limit`.
    ///
    /// Entries for which `is_stale` returns `true` are discarded on the way.
    #[inline(always)]
    pub(crate) fn pop(
        &mut self,
        limit: Time,
        mut is_stale: impl FnMut(Word) -> bool,
    ) -> Option<Entry> {
        loop {
            let (at, word) = match self.peek_ready(limit) {
                Some(first) => {
                    self.next += 1;
                    first
                }
                _ => self.pop_slow(limit, &mut is_stale)?,
            };
            debug_assert!(at <= limit && bucket_of(at) >= self.bucket);
            self.bucket = bucket_of(at);
            // The current bucket has entered the next page.
            if self.bucket + (1 << PAGE) >= self.end {
                self.advance_page(&mut is_stale);
            }
            debug_assert!(self.tiers_are_ordered());
            if !is_stale(word) {
                return Some((at, word));
            }
        }
    }

    /// Returns the first entry, if it is due by `limit` and ready at the head of the list.
    #[inline(always)]
    pub(crate) fn peek_ready(&self, limit: Time) -> Option<Entry> {
        match self.list.get(self.next) {
            Some(&first) if self.late.waiting == 0 && first.0 <= limit => Some(first),
            _ => None,
        }
    }

    /// Returns the entries that are ready at the head of the list, in order. No entry is ready
    /// while late entries wait.
    #[inline(always)]
    pub(crate) fn ready(&self) -> &[Entry] {
        match self.late.waiting {
            0 => self.listed(),
            _ => &[],
        }
    }

    /// Pops this many ready entries. The last of them must be due at `at`, and no later than
    /// [`Self::page_end`].
    #[inline(always)]
    pub(crate) fn take(&mut self, entries: usize, at: Time) {
        debug_assert!(at <= self.page_end());
        debug_assert_eq!(self.ready()[entries - 1].0, at);
        self.next += entries;
        self.bucket = bucket_of(at);
    }

    /// Returns the last instant of the current page.
    #[inline(always)]
    pub(crate) const fn page_end(&self) -> Time {
        Time(self.bucket << WIDTH | ((1 << (WIDTH + PAGE)) - 1))
    }

    /// The slow path of [`Self::pop`], for when the list is empty or there are late entries.
    #[inline(never)]
    fn pop_slow(&mut self, limit: Time, is_stale: &mut impl FnMut(Word) -> bool) -> Option<Entry> {
        // Refill the list from the ring or, if the ring is empty, jump to the first far page.
        while self.listed().is_empty() && self.late.waiting == 0 {
            self.list.clear();
            self.next = 0;
            if self.horizon < self.end {
                self.horizon = self.ring.take(self.horizon..self.end, &mut self.list);
                debug_assert!(self.list.is_sorted_by_key(|(at, _)| *at));
            } else {
                let first = self.far.first().map(|page| page << PAGE);
                self.bucket = first.filter(|first| *first <= bucket_of(limit))?;
                self.advance_page(is_stale);
            }
        }
        // A late entry is newer than the list's entries, so it goes first only if it is due
        // strictly earlier.
        let listed = self
            .listed()
            .first()
            .copied()
            .filter(|(at, _)| *at <= limit);
        let late = self
            .late
            .pop_if(|at| listed.map_or(at <= limit, |older| at < older.0));
        self.next += usize::from(late.is_none() && listed.is_some());
        late.or(listed)
    }

    /// Moves far entries to the nearer tiers when the current bucket enters a new page.
    #[inline(never)]
    fn advance_page(&mut self, is_stale: &mut impl FnMut(Word) -> bool) {
        let end = end_from(self.bucket);
        // An unused ring stays unused, so the list covers the new page too.
        if self.horizon == self.end {
            self.horizon = end;
        }
        self.end = end;
        while let Some(entries) = self.far.pop_before(end >> PAGE) {
            for &(at, word) in &entries {
                if !is_stale(word) {
                    self.push(at, word);
                }
            }
            self.far.recycle(entries);
        }
    }

    /// Returns the entries of the list that have not been popped.
    fn listed(&self) -> &[Entry] {
        &self.list[self.next..]
    }

    /// Returns the earliest time among the entries for which `live` holds.
    pub(crate) fn first(&self, live: impl Fn(Word) -> bool) -> Option<Time> {
        let live = |entry: &Entry| live(entry.1).then_some(entry.0);
        let listed = self.listed().iter().find_map(live);
        let from_list = listed.into_iter().chain(self.late.iter().find_map(live));
        let of_bucket = |bucket| {
            self.ring
                .entries(bucket)
                .filter_map(|entry| live(&entry))
                .min()
        };
        let near = || {
            self.ring
                .occupied(self.horizon..self.end)
                .find_map(of_bucket)
        };
        let far = || {
            self.far
                .pages()
                .find_map(|page| page.iter().filter_map(live).min())
        };
        // The tiers cover consecutive times, so the first tier with a live entry has the answer.
        from_list.min().or_else(near).or_else(far)
    }

    /// Returns whether `found` holds for any entry. Entries of the same instant are visited in
    /// order.
    pub(crate) fn any(&self, found: &mut dyn FnMut(Time, Word) -> bool) -> bool {
        let mut found = |(at, word): Entry| found(at, word);
        let mut ring_buckets = self.ring.occupied(self.horizon..self.end);
        self.listed()
            .iter()
            .chain(self.late.iter())
            .copied()
            .any(&mut found)
            || ring_buckets.any(|bucket| self.ring.entries(bucket).any(&mut found))
            || self.far.pages().flatten().copied().any(found)
    }

    /// Returns whether `found` holds for any entry at `now`, which must be the time of the last
    /// entry popped.
    pub(crate) fn any_at(&self, now: Time, found: impl Fn(Word) -> bool) -> bool {
        let mut listed = self.listed().iter().take_while(|(at, _)| *at == now);
        listed.any(|(_, word)| found(*word))
            || self.late.waiting > 0
                && self
                    .late
                    .iter()
                    .any(|entry| entry.0 == now && found(entry.1))
    }

    /// Visits every entry. Entries of the same instant are visited in order.
    pub(crate) fn each(&self, mut visit: impl FnMut(Time, Word)) {
        self.any(&mut |at, word| {
            visit(at, word);
            false
        });
    }

    /// Returns all entries. They are not sorted by time, but entries of the same instant are in
    /// order.
    pub(crate) fn entries(&self) -> Vec<Entry> {
        let mut entries = Vec::new();
        self.each(|at, word| entries.push((at, word)));
        entries
    }

    /// Removes the first entry found for which `chosen` holds. This is slow, and meant for script
    /// actions.
    pub(crate) fn extract(&mut self, chosen: impl Fn(Word) -> bool) -> Option<Entry> {
        let mut entries = self.entries();
        let found = entries.remove(entries.iter().position(|(_, word)| chosen(*word))?);
        self.replace(&entries);
        Some(found)
    }

    /// Replaces all entries. Entries of the same instant must be given in order.
    pub(crate) fn replace(&mut self, entries: &[Entry]) {
        *self = Self::starting(self.bucket, self.ring.grain);
        for &(at, word) in entries {
            self.push(at, word);
        }
        debug_assert!(self.tiers_are_ordered());
    }

    /// Returns whether the list, the ring and the far tier cover consecutive ranges of buckets.
    fn tiers_are_ordered(&self) -> bool {
        let is_imminent = |entry: &Entry| (self.bucket..self.horizon).contains(&bucket_of(entry.0));
        let first_far = self.far.first().map(|page| page << PAGE);
        (self.bucket + 1..=self.end).contains(&self.horizon)
            && self.end == end_from(self.bucket)
            && self.listed().first().is_none_or(is_imminent)
            && self.listed().last().is_none_or(is_imminent)
            && first_far.is_none_or(|bucket| bucket >= self.end)
    }
}

#[inline(always)]
const fn bucket_of(at: Time) -> u64 {
    at.0 >> WIDTH
}

/// Returns the first bucket of the far tier, given the current bucket.
const fn end_from(bucket: u64) -> u64 {
    ((bucket >> PAGE) + 2) << PAGE
}

/// Inserts an entry into a list that is sorted from `first` on, after any entries with the same
/// time.
#[inline(always)]
fn insert(list: &mut Vec<Entry>, first: usize, entry: Entry) {
    let index = list.len();
    list.push(entry);
    sink(list, first, index, entry);
}

/// Moves the entry at `index` back to its place, as one step of an insertion sort. The list must be
/// sorted from `first` up to `index`.
#[inline(always)]
fn sink(list: &mut [Entry], first: usize, mut index: usize, entry: Entry) {
    while index > first && list[index - 1].0 > entry.0 {
        list[index] = list[index - 1];
        index -= 1;
    }
    list[index] = entry;
}

#[cfg(test)]
mod tests;
