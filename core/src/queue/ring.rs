//! A ring of short buckets, each first-in first-out, and sorted stably when it is taken.
//!
//! A bucket is a chain of blocks in one arena, so a copy of the ring is a copy of plain memory.

use super::{Entry, FEW, INSTANTS, PAGE, WIDTH, Word, bucket_of, insert};
use crate::time::Time;
use std::iter::successors;
use std::ops::Range;

/// The buckets of two pages.
const SLOTS: usize = 2 << PAGE;
/// So many entries make a block of 256 bytes.
const BLOCK: usize = 31;
/// A bucket of up to so many entries is sorted by insertion.
const SHORT: u32 = 8;
const NIL: u32 = u32::MAX;

/// The first and the last block of a bucket.
#[derive(Clone, Copy, Debug)]
struct Slot {
    head: u32,
    tail: u32,
}

const EMPTY: Slot = Slot {
    head: NIL,
    tail: NIL,
};

#[derive(Clone, Copy, Debug)]
struct Block {
    /// Each is a word, above the instant within its bucket.
    entries: [u64; BLOCK],
    len: u32,
    next: u32,
}

impl Block {
    fn filled(&self) -> &[u64] {
        &self.entries[..self.len as usize]
    }
}

/// Entries of buckets that lie less than two pages apart.
#[derive(Clone, Debug)]
pub(super) struct Ring {
    occupied: [u64; SLOTS / 64],
    slots: Box<[Slot; SLOTS]>,
    blocks: Vec<Block>,
    /// The first of a chain of blocks that no bucket has.
    free: u32,
}

impl Ring {
    pub(super) fn new() -> Self {
        Self {
            occupied: [0; SLOTS / 64],
            slots: Box::new([EMPTY; SLOTS]),
            blocks: Vec::new(),
            free: NIL,
        }
    }

    /// How many bytes a copy takes.
    pub(super) fn bytes(&self) -> usize {
        size_of_val(&*self.blocks) + size_of_val(&*self.slots)
    }

    #[inline(always)]
    pub(super) fn push(&mut self, at: Time, word: Word) {
        let (slot, packed) = (slot(bucket_of(at)), word << WIDTH | instant(at.0) as u64);
        if let Some(block) = self.blocks.get_mut(self.slots[slot].tail as usize)
            && let Some(place) = block.entries.get_mut(block.len as usize)
        {
            *place = packed;
            block.len += 1;
        } else {
            self.grow(slot, packed);
        }
    }

    /// Places an entry in a block of its own; apart, so that the common way stays short.
    #[inline(never)]
    fn grow(&mut self, slot: usize, packed: u64) {
        if self.free == NIL {
            self.add_block();
        }
        let index = self.free;
        let block = &mut self.blocks[index as usize];
        self.free = block.next;
        (block.entries[0], block.len, block.next) = (packed, 1, NIL);
        self.occupied[slot / 64] |= 1 << (slot % 64);
        let tail = std::mem::replace(&mut self.slots[slot].tail, index);
        match self.blocks.get_mut(tail as usize) {
            Some(last) => last.next = index,
            None => self.slots[slot].head = index,
        }
    }

    #[cold]
    fn add_block(&mut self) {
        if self.blocks.len() == self.blocks.capacity() {
            // By a quarter and not by half: while a large queue moves, both places are taken.
            self.blocks.reserve_exact((self.blocks.len() / 4).max(16));
        }
        self.free = self.blocks.len() as u32;
        self.blocks.push(Block {
            entries: [0; BLOCK],
            len: 0,
            next: NIL,
        });
    }

    /// Empties the first of these buckets into an empty list, in order: one that is long, or several
    /// short ones. Returns the first bucket that stays.
    pub(super) fn take(&mut self, mut buckets: Range<u64>, list: &mut Vec<Entry>) -> u64 {
        while let Some(bucket) = self.next_occupied(&mut buckets) {
            let slot = slot(bucket);
            let Slot { head, tail } = self.slots[slot];
            let block = &self.blocks[head as usize];
            if block.len <= SHORT && list.len() < FEW {
                for packed in block.filled() {
                    insert(list, 0, unpacked(bucket, *packed));
                }
            } else if list.is_empty() {
                self.sort_by_counting(bucket, list);
            } else {
                return bucket;
            }
            self.blocks[tail as usize].next = std::mem::replace(&mut self.free, head);
            self.slots[slot] = EMPTY;
            self.occupied[slot / 64] &= !(1 << (slot % 64));
        }
        buckets.end
    }

    /// Copies a bucket into an empty list: how many are due at each instant says where they go.
    fn sort_by_counting(&self, bucket: u64, list: &mut Vec<Entry>) {
        let (mut starts, mut seen) = ([0u32; INSTANTS], [0u64; INSTANTS / 64]);
        for block in self.chain(bucket) {
            for &packed in block.filled() {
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
            for &packed in block.filled() {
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
        let all = self.chain(bucket).flat_map(Block::filled);
        all.map(move |packed| unpacked(bucket, *packed))
    }

    fn chain(&self, bucket: u64) -> impl Iterator<Item = &Block> {
        let block = |index: u32| self.blocks.get(index as usize);
        successors(block(self.slots[slot(bucket)].head), move |last| {
            block(last.next)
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
