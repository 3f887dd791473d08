//! Holds the entries that are added to the event queue's current bucket after that bucket was
//! sorted.
//!
//! Inserting such an entry into the sorted list could shift many others. Instead, the entry waits
//! here, in a FIFO queue for its instant. A late entry is always newer than the sorted entries of
//! the same instant, so it comes out after them.

use super::{Entry, INSTANTS, Word};
use crate::base::time::Time;
use std::collections::VecDeque;

/// The late entries of one bucket: a FIFO queue per instant.
#[derive(Debug)]
pub(super) struct Late {
    instants: Vec<VecDeque<Entry>>,
    /// A bit for each instant whose queue is not empty.
    occupied: [u64; INSTANTS / 64],
    /// The total number of entries.
    pub(super) waiting: usize,
}

impl Clone for Late {
    /// Clones the queues. They are usually empty, and the clone then allocates nothing.
    fn clone(&self) -> Self {
        match self.waiting {
            0 => Self::new(),
            _ => Self {
                instants: self.instants.clone(),
                ..*self
            },
        }
    }
}

impl Late {
    pub(super) const fn new() -> Self {
        Self {
            instants: Vec::new(),
            occupied: [0; INSTANTS / 64],
            waiting: 0,
        }
    }

    pub(super) fn push(&mut self, at: Time, word: Word) {
        let instant = at.0 as usize % INSTANTS;
        if self.instants.is_empty() {
            self.instants.resize_with(INSTANTS, VecDeque::new);
        }
        debug_assert!(
            self.instants[instant]
                .back()
                .is_none_or(|last| last.0 == at),
            "late entries share one bucket"
        );
        self.instants[instant].push_back((at, word));
        self.occupied[instant / 64] |= 1 << (instant % 64);
        self.waiting += 1;
    }

    /// Pops the first entry, if it is `due`.
    pub(super) fn pop_if(&mut self, due: impl Fn(Time) -> bool) -> Option<Entry> {
        // The lowest set bit marks the earliest instant that has an entry.
        let word = self.occupied.iter().position(|word| *word != 0)?;
        let instant = word * 64 + self.occupied[word].trailing_zeros() as usize;
        let queue = &mut self.instants[instant];
        let first = *queue.front().filter(|(at, _)| due(*at))?;
        queue.pop_front();
        if queue.is_empty() {
            self.occupied[word] &= !(1 << (instant % 64));
        }
        self.waiting -= 1;
        Some(first)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Entry> {
        self.instants.iter().flatten()
    }
}
