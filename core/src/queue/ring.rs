//! A ring of short buckets, each first-in first-out, and sorted stably when it is taken.
//!
//! A bucket is a chain of blocks in one arena, so a copy of the ring is a copy of plain memory.

use super::{Entry, FEW, INSTANTS, PAGE, WIDTH, Word, bucket_of, insert};
use crate::time::Time;
use std::ops::Range;

/// The buckets of two pages.
const SLOTS: usize = 2 << PAGE;
/// So many entries make a block of 256 bytes.
const BLOCK: u32 = 32;
/// A bucket of up to so many entries is sorted by insertion.
const SHORT: usize = 8;
const NIL: u32 = u32::MAX;

/// A bucket: its first block, and the place after its last entry. To put one in, nothing else is read.
#[derive(Clone, Copy, Debug)]
struct Slot {
    head: u32,
    end: u32,
}

const EMPTY: Slot = Slot { head: NIL, end: 0 };

impl Slot {
    /// The last block of a bucket that is not empty.
    #[inline(always)]
    const fn tail(self) -> usize {
        ((self.end - 1) / BLOCK) as usize
    }
}

/// Entries of buckets that lie less than two pages apart.
#[derive(Clone, Debug)]
pub(super) struct Ring {
    occupied: [u64; SLOTS / 64],
    slots: Box<[Slot; SLOTS]>,
    /// Block after block. Each entry is a word, above the instant within its bucket.
    arena: Vec<u64>,
    /// By block, the one that follows it.
    next: Vec<u32>,
    /// The first of a chain of blocks that no bucket has.
    free: u32,
}

impl Ring {
    pub(super) fn new() -> Self {
        Self {
            occupied: [0; SLOTS / 64],
            slots: Box::new([EMPTY; SLOTS]),
            arena: Vec::new(),
            next: Vec::new(),
            free: NIL,
        }
    }

    /// How many bytes a copy takes.
    pub(super) fn bytes(&self) -> usize {
        size_of_val(&*self.arena) + size_of_val(&*self.next) + size_of_val(&*self.slots)
    }

    #[inline(always)]
    pub(super) fn push(&mut self, at: Time, word: Word) {
        let slot = slot(bucket_of(at));
        let mut place = self.slots[slot].end;
        if place.is_multiple_of(BLOCK) {
            place = self.grow(slot);
        }
        self.slots[slot].end = place + 1;
        self.arena.as_mut_slice()[place as usize] = word << WIDTH | instant(at.0) as u64;
    }

    /// Gives a bucket one more block: its first place. Apart, so that the common way stays short.
    #[inline(never)]
    fn grow(&mut self, slot: usize) -> u32 {
        if self.free == NIL {
            self.add_block();
        }
        let (block, next) = (self.free, self.next.as_mut_slice());
        self.free = std::mem::replace(&mut next[block as usize], NIL);
        self.occupied[slot / 64] |= 1 << (slot % 64);
        let slot = &mut self.slots[slot];
        match slot.head {
            NIL => slot.head = block,
            _ => next[slot.tail()] = block,
        }
        block * BLOCK
    }

    #[cold]
    fn add_block(&mut self) {
        if self.arena.len() == self.arena.capacity() {
            // By a quarter and not by half: while a large queue moves, both places are taken.
            let blocks = (self.next.len() / 4).max(16);
            self.arena.reserve_exact(blocks * BLOCK as usize);
        }
        self.free = self.next.len() as u32;
        self.next.push(NIL);
        self.arena.extend_from_slice(&[0; BLOCK as usize]);
    }

    /// What a bucket has in one of its blocks.
    #[inline(always)]
    fn filled(&self, slot: Slot, block: u32) -> &[u64] {
        let first = block * BLOCK;
        let end = if block as usize == slot.tail() {
            slot.end
        } else {
            first + BLOCK
        };
        &self.arena.as_slice()[first as usize..end as usize]
    }

    /// Empties the first of these buckets into an empty list, in order: one that is long, or several
    /// short ones. Returns the first bucket that stays.
    pub(super) fn take(&mut self, mut buckets: Range<u64>, list: &mut Vec<Entry>) -> u64 {
        while let Some(bucket) = self.next_occupied(&mut buckets) {
            let slot = slot(bucket);
            let taken = self.slots[slot];
            let block = self.filled(taken, taken.head);
            if block.len() <= SHORT && list.len() < FEW {
                for packed in block {
                    insert(list, 0, unpacked(bucket, *packed));
                }
            } else if list.is_empty() {
                self.sort_by_counting(bucket, list);
            } else {
                return bucket;
            }
            self.next[taken.tail()] = std::mem::replace(&mut self.free, taken.head);
            self.slots[slot] = EMPTY;
            self.occupied[slot / 64] &= !(1 << (slot % 64));
        }
        buckets.end
    }

    /// Copies a bucket into an empty list: how many are due at each instant says where they go.
    fn sort_by_counting(&self, bucket: u64, list: &mut Vec<Entry>) {
        let (mut starts, mut seen) = ([0u32; INSTANTS], [0u64; INSTANTS / 64]);
        for block in self.chain(bucket) {
            for &packed in block {
                starts[instant(packed)] += 1;
                seen[instant(packed) / 64] |= 1 << (packed % 64);
            }
        }
        let mut sum = 0;
        for (starts, mut seen) in starts.chunks_exact_mut(64).zip(seen) {
            while seen != 0 {
                sum += std::mem::replace(&mut starts[seen.trailing_zeros() as usize], sum);
                seen &= seen - 1;
            }
        }
        list.resize(sum as usize, (Time::ZERO, 0));
        for block in self.chain(bucket) {
            for &packed in block {
                let start = &mut starts[instant(packed)];
                list[*start as usize] = unpacked(bucket, packed);
                *start += 1;
            }
        }
    }

    /// The first of these buckets that holds anything; they end with a page, and go on after it.
    #[inline(always)]
    fn next_occupied(&self, buckets: &mut Range<u64>) -> Option<u64> {
        while buckets.start < buckets.end {
            let slot = slot(buckets.start);
            let bits = self.occupied[slot / 64] >> (slot % 64);
            if bits != 0 {
                buckets.start += u64::from(bits.trailing_zeros()) + 1;
                return Some(buckets.start - 1);
            }
            buckets.start = (buckets.start | 63) + 1;
        }
        None
    }

    /// Those of these buckets that hold anything.
    pub(super) fn occupied(&self, mut buckets: Range<u64>) -> impl Iterator<Item = u64> {
        std::iter::from_fn(move || self.next_occupied(&mut buckets))
    }

    /// What a bucket holds, oldest first.
    pub(super) fn entries(&self, bucket: u64) -> impl Iterator<Item = Entry> {
        let all = self.chain(bucket).flatten();
        all.map(move |packed| unpacked(bucket, *packed))
    }

    fn chain(&self, bucket: u64) -> impl Iterator<Item = &[u64]> {
        let slot = self.slots[slot(bucket)];
        let mut block = slot.head;
        std::iter::from_fn(move || {
            let next = *self.next.get(block as usize)?;
            Some(self.filled(slot, std::mem::replace(&mut block, next)))
        })
    }
}

/// Where in the ring a bucket is.
const fn slot(bucket: u64) -> usize {
    bucket as usize % SLOTS
}

/// The instant within its bucket, of a time or of a packed entry.
const fn instant(bits: u64) -> usize {
    bits as usize % INSTANTS
}

const fn unpacked(bucket: u64, packed: u64) -> Entry {
    (
        Time(bucket << WIDTH | instant(packed) as u64),
        packed >> WIDTH,
    )
}
