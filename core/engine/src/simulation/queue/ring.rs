//! The middle tier of the event queue: a ring of unsorted slots, one for each interval of time.
//!
//! A push appends the entry to the slot of its bucket, in constant time. A slot is sorted, stably,
//! only when the queue takes it. Consecutive buckets may share a slot, and are then taken and
//! sorted together. This gives fewer and longer sorts, which take less time, and writes alternate
//! among fewer locations in memory.
//!
//! A slot is a linked list of blocks in a single arena, so cloning the ring copies plain memory.

use super::{Entry, MAX_SHIFT, PAGE, WIDTH, Word, bucket_of, insert, sink};
use crate::base::time::Time;
use std::ops::Range;

/// The ring's size: the number of buckets in two pages.
const SLOTS: usize = 2 << PAGE;
/// The number of entries in a block, which makes a block 256 bytes long.
const BLOCK: u32 = 32;
/// The largest number of entries in a slot that is sorted by insertion.
const SHORT: usize = 8;
const _: () = assert!(SHORT < BLOCK as usize, "a short block is the only one");
/// How many low bits of its time an entry stores.
const TIME_BITS: u32 = 12;
/// How many buckets can share a slot.
pub(super) const COARSE: u64 = 1 << (TIME_BITS - WIDTH);
/// The block index that marks the end of a linked list.
const NIL: u32 = u32::MAX;

/// A slot, given by its first block and by the arena index after its last entry. A push reads
/// nothing else.
#[derive(Clone, Copy, Debug)]
struct BucketSlot {
    head: u32,
    end: u32,
}

const EMPTY: BucketSlot = BucketSlot { head: NIL, end: 0 };

impl BucketSlot {
    /// Returns the last block of a slot, which must not be empty.
    #[inline(always)]
    const fn tail(self) -> usize {
        ((self.end - 1) / BLOCK) as usize
    }
}

/// A ring buffer of buckets that spans at most two pages.
#[derive(Clone, Debug)]
pub(super) struct BucketRing {
    /// How many buckets share a slot: one, or [`COARSE`].
    pub(super) grain: u64,
    /// A bit for each slot that is not empty.
    occupied: [u64; SLOTS / 64],
    slots: Box<[BucketSlot; SLOTS]>,
    /// The blocks. Each entry is a word, shifted above the low bits of its time.
    arena: Vec<u64>,
    /// The successor of each block in its linked list.
    next: Vec<u32>,
    /// The head of the free list of blocks.
    free: u32,
    /// Scratch space for sorting, which is empty at other times.
    starts: Vec<u32>,
}

impl BucketRing {
    pub(super) fn new(grain: u64) -> Self {
        Self {
            grain,
            occupied: [0; SLOTS / 64],
            slots: Box::new([EMPTY; SLOTS]),
            arena: Vec::new(),
            next: Vec::new(),
            free: NIL,
            starts: Vec::new(),
        }
    }

    /// Returns the memory use of a clone, in bytes.
    pub(super) fn bytes(&self) -> usize {
        size_of_val(&*self.arena) + size_of_val(&*self.next) + size_of_val(&*self.slots)
    }

    /// Returns the first of the buckets that share a slot with this bucket.
    #[inline(always)]
    pub(super) const fn first_with(&self, bucket: u64) -> u64 {
        bucket & self.grain.wrapping_neg()
    }

    /// Appends an entry to the slot of its bucket.
    #[inline(always)]
    pub(super) fn push(&mut self, at: Time, word: Word) {
        let slot = slot(self.first_with(bucket_of(at)));
        let mut index = self.slots[slot].end;
        // The slot is empty, or its last block is full.
        if index.is_multiple_of(BLOCK) {
            index = self.grow(slot);
        }
        self.slots[slot].end = index + 1;
        self.arena.as_mut_slice()[index as usize] = word << TIME_BITS | time_bits(at.0);
    }

    /// Adds a block to a slot, and returns the block's first index in the arena. This is not
    /// inlined, to keep the hot path short.
    #[inline(never)]
    fn grow(&mut self, slot: usize) -> u32 {
        if self.free == NIL {
            self.add_block();
        }
        let block = self.free;
        let next = self.next.as_mut_slice();
        self.free = std::mem::replace(&mut next[block as usize], NIL);
        self.occupied[slot / 64] |= 1 << (slot % 64);
        let slot = &mut self.slots[slot];
        match slot.head {
            NIL => slot.head = block,
            _ => next[slot.tail()] = block,
        }
        block * BLOCK
    }

    /// Extends the arena by one block, which becomes the free list.
    #[cold]
    fn add_block(&mut self) {
        if self.arena.len() == self.arena.capacity() {
            // Grow by only a quarter: during reallocation, the old and the new arena coexist.
            let blocks = (self.next.len() / 4).max(16);
            self.arena.reserve_exact(blocks * BLOCK as usize);
        }
        self.free = self.next.len() as u32;
        self.next.push(NIL);
        self.arena.extend_from_slice(&[0; BLOCK as usize]);
    }

    /// Returns the entries that a slot has in one of its blocks.
    #[inline(always)]
    fn filled(&self, slot: BucketSlot, block: u32) -> &[u64] {
        let first = block * BLOCK;
        let end = if block as usize == slot.tail() {
            slot.end
        } else {
            first + BLOCK
        };
        &self.arena.as_slice()[first as usize..end as usize]
    }

    /// Moves the first entries of these buckets into an empty list, in sorted order, and returns
    /// the first bucket that remains in the ring.
    ///
    /// The list receives either one long slot or several short slots.
    pub(super) fn take(&mut self, mut buckets: Range<u64>, list: &mut Vec<Entry>) -> u64 {
        debug_assert!(list.is_empty() && buckets.end - buckets.start <= SLOTS as u64);
        while let Some(bucket) = self.next_occupied(&mut buckets) {
            let slot = slot(bucket);
            let taken = self.slots[slot];
            let block = self.filled(taken, taken.head);
            // Short slots are merged into the list by insertion. A long slot needs the list to
            // itself.
            if block.len() <= SHORT && list.len() < MAX_SHIFT {
                for packed in block {
                    insert(list, 0, unpacked(bucket, *packed));
                }
            } else if list.is_empty() {
                self.sort_by_counting(bucket, list);
            } else {
                return bucket;
            }
            // Return the slot's blocks to the free list.
            self.next[taken.tail()] = std::mem::replace(&mut self.free, taken.head);
            self.slots[slot] = EMPTY;
            self.occupied[slot / 64] &= !(1 << (slot % 64));
        }
        buckets.end
    }

    /// Copies a slot into an empty list, sorted by time.
    ///
    /// A counting sort first orders the entries by intervals of time. There are more intervals than
    /// entries, or one for each instant, so the insertion sort that follows moves few entries.
    #[inline(never)]
    fn sort_by_counting(&mut self, bucket: u64, list: &mut Vec<Entry>) {
        let (len, earliest, latest) = self.extent(bucket);
        // Choose a power of two as the width of an interval, so that there are at most about four
        // intervals for each entry.
        let shift = ((latest - earliest) / (4 * len as u64) + 1)
            .next_power_of_two()
            .trailing_zeros();
        let part = |packed| ((time_bits(packed) - earliest) >> shift) as usize;
        let interval_count = part(latest) + 1;
        let mut scratch = std::mem::take(&mut self.starts);
        scratch.resize(interval_count, 0);
        list.resize(len, (Time::ZERO, 0));
        let starts = &mut scratch[..interval_count];
        let list = list.as_mut_slice();
        for block in self.chain(bucket) {
            for &packed in block {
                starts[part(packed)] += 1;
            }
        }
        // Turn the count of each interval into its first index in the list.
        let mut sum = 0;
        for start in &mut *starts {
            sum += std::mem::replace(start, sum);
        }
        for block in self.chain(bucket) {
            for &packed in block {
                let start = &mut starts[part(packed)];
                list[*start as usize] = unpacked(bucket, packed);
                *start += 1;
            }
        }
        // An interval that is wider than one instant still needs sorting.
        if shift > 0 {
            for index in 1..list.len() {
                if list[index - 1].0 > list[index].0 {
                    sink(list, 0, index, list[index]);
                }
            }
        }
        scratch.clear();
        self.starts = scratch;
    }

    /// Returns a slot's number of entries, and the minimum and maximum of their stored time bits.
    fn extent(&self, bucket: u64) -> (usize, u64, u64) {
        let mut len = 0;
        let mut earliest = u16::MAX;
        let mut latest = 0;
        for block in self.chain(bucket) {
            len += block.len();
            for &packed in block {
                let at = time_bits(packed) as u16;
                (earliest, latest) = (earliest.min(at), latest.max(at));
            }
        }
        (len, earliest.into(), latest.into())
    }

    /// Finds the first non-empty slot in `buckets`, and returns the first bucket of that slot. The
    /// range is advanced past the slot, and must end at a page boundary.
    #[inline(always)]
    fn next_occupied(&self, buckets: &mut Range<u64>) -> Option<u64> {
        buckets.start = self.first_with(buckets.start);
        while buckets.start < buckets.end {
            let slot = slot(buckets.start);
            let bits = self.occupied[slot / 64] >> (slot % 64);
            if bits != 0 {
                buckets.start += u64::from(bits.trailing_zeros()) + self.grain;
                return Some(buckets.start - self.grain);
            }
            // The rest of this word of the bit set is empty, so skip to the next word.
            buckets.start = (buckets.start | 63) + 1;
        }
        None
    }

    /// Returns the first bucket of each non-empty slot in the range.
    pub(super) fn occupied(&self, mut buckets: Range<u64>) -> impl Iterator<Item = u64> {
        std::iter::from_fn(move || self.next_occupied(&mut buckets))
    }

    /// Returns the entries of the slot that begins with this bucket, oldest first.
    pub(super) fn entries(&self, bucket: u64) -> impl Iterator<Item = Entry> {
        let packed_entries = self.chain(bucket).flatten();
        packed_entries.map(move |packed| unpacked(bucket, *packed))
    }

    /// Returns the filled part of each block in the slot of a bucket.
    fn chain(&self, bucket: u64) -> impl Iterator<Item = &[u64]> {
        let slot = self.slots[slot(bucket)];
        let mut block = slot.head;
        std::iter::from_fn(move || {
            // The index `NIL` is out of bounds, which ends the iteration.
            let next = *self.next.get(block as usize)?;
            Some(self.filled(slot, std::mem::replace(&mut block, next)))
        })
    }
}

/// Returns a bucket's index in the ring.
const fn slot(bucket: u64) -> usize {
    bucket as usize % SLOTS
}

/// Returns the low bits of a time, or the time bits of a packed entry.
const fn time_bits(bits: u64) -> u64 {
    bits % (1 << TIME_BITS)
}

/// Restores a packed entry. The high bits of its time come from the first bucket of its slot.
const fn unpacked(bucket: u64, packed: u64) -> Entry {
    (
        Time(bucket << WIDTH | time_bits(packed)),
        packed >> TIME_BITS,
    )
}
