//! Groups the operations on one key into blocks, and checks the blocks for linearizability.
//!
//! A block consists of a write and the reads that returned its value. One block must precede
//! another if any of its operations completed before any of the other's began. It is therefore
//! enough to keep each block's earliest response and latest invocation.
//!
//! Operations are identified by their index in the history.

use super::Operation;
use crate::base::sorted::by;
use crate::base::time::Time;

/// The operations on one key, grouped into blocks of a write and the reads that returned its value.
pub(super) struct Blocks {
    /// The blocks, sorted by value.
    all: Vec<ValueBlock>,
}

/// A value, and the operations that bound when it was current.
#[derive(Clone, Copy, Debug)]
pub(super) struct ValueBlock {
    pub(super) value: u64,
    /// The write that stored the value, or `None` for the initial value.
    pub(super) write: Option<usize>,
    /// The time and operation of the earliest response. This is `None` if there is no response, and
    /// also for the initial value, which precedes all others.
    first: Option<(Time, usize)>,
    /// A read that completed before the write was invoked, which no linearization allows.
    early: Option<usize>,
    /// The time and operation of the latest invocation.
    last: Option<(Time, usize)>,
}

impl Blocks {
    /// Groups the operations at `indices` into blocks. If a read returned a value that none of them
    /// wrote, the error is the index of that read.
    pub(super) fn of(history: &[Operation], indices: &[usize]) -> Result<Self, usize> {
        // A pending read constrains nothing.
        let constrains = |place: &&usize| {
            let one = &history[**place];
            one.writes || one.returned.is_some()
        };
        let value = |place: usize| [history[place].value, (!history[place].writes).into()];
        let sorted = by(indices.iter().filter(constrains).copied().collect(), &value);
        let mut all = Vec::new();
        for block in sorted.chunk_by(|one, other| history[*one].value == history[*other].value) {
            all.extend(ValueBlock::of(history, block)?);
        }
        Ok(Self { all })
    }

    pub(super) fn all(&self) -> &[ValueBlock] {
        &self.all
    }

    /// Finds a read that completed before its write was invoked, and returns the read and the
    /// write.
    pub(super) fn early(&self) -> Option<Vec<usize>> {
        let mut all = self.all.iter();
        all.find_map(|block| Some(vec![block.early?, block.write?]))
    }

    /// Returns the index of the block for `value`.
    pub(super) fn index_of(&self, value: u64) -> Option<usize> {
        self.all
            .binary_search_by_key(&value, |block| block.value)
            .ok()
    }

    /// Returns the index of the operation that wrote `value`.
    pub(super) fn writer(&self, value: u64) -> Option<usize> {
        self.all[self.index_of(value)?].write
    }

    /// Finds two blocks that must each precede the other in real time, and returns the operations
    /// that show it.
    ///
    /// Looking at pairs is enough. A cycle of any length implies a cycle of length two, between the
    /// block with the latest invocation and its successor.
    pub(super) fn find_cycle(&self, history: &[Operation]) -> Option<Vec<usize>> {
        if let Some(early) = self.early() {
            return Some(early);
        }
        let first = |place: usize| match self.all[place].first {
            None => [0, 0],
            Some((returned, first)) => [returned.0 + 1, first as u64],
        };
        let ended = (0..self.all.len()).filter(|place| self.all[*place].ends());
        let by_first = by(ended.collect(), &first).into_iter();
        let by_first: Vec<&ValueBlock> = by_first.map(|place| &self.all[place]).collect();
        // For each prefix of `by_first`, find the two blocks with the latest invocations. Two are
        // needed, because one may be the very block that is being tested.
        let mut latest: Vec<[Option<&ValueBlock>; 2]> = Vec::with_capacity(by_first.len());
        for block in &by_first {
            let [one, two] = latest.last().copied().unwrap_or_default();
            latest.push(match one {
                Some(one) if one.last >= block.last => match two {
                    Some(two) if two.last >= block.last => [Some(one), Some(two)],
                    _ => [Some(one), Some(block)],
                },
                one => [Some(block), one],
            });
        }
        self.all.iter().find_map(|block| {
            let (called, last) = block.last?;
            // The blocks that precede this block are those with a response before its last
            // invocation.
            let before = by_first.partition_point(|other| other.done_by(called));
            let others = latest.get(before.checked_sub(1)?)?;
            let mut others = others.iter().flatten();
            let other = others.find(|other| other.value != block.value)?;
            let (_, newest) = other.last.filter(|(called, _)| block.done_by(*called))?;
            let firsts = [block.first, other.first].into_iter().flatten();
            let counterexample = firsts.map(|(_, place)| place).chain([last, newest]);
            let counterexample = counterexample.chain(block.write).chain(other.write);
            let mut counterexample = by(counterexample.collect(), &|place| [0, place as u64]);
            counterexample.dedup();
            Some(minimize(history, counterexample))
        })
    }
}

impl ValueBlock {
    /// Builds a block from the indices of a write and its reads, with the write first.
    ///
    /// Returns `None` if the block constrains nothing, and fails with the index of a read if the
    /// value was never written.
    fn of(history: &[Operation], indices: &[usize]) -> Result<Option<Self>, usize> {
        let first = indices[0];
        let value = history[indices[0]].value;
        let write = history[first].writes.then_some(first);
        if value != 0 {
            write.ok_or(first)?;
        }
        let early =
            |place: &&usize| write.is_some_and(|write| history[**place].before(&history[write]));
        // A pending write that no read returned need not have taken effect.
        if indices.len() == 1 && history[first].returned.is_none() {
            return Ok(None);
        }
        let returned = |place: &usize| Some((history[*place].returned?, *place));
        Ok(Some(Self {
            value,
            write,
            early: indices.iter().find(early).copied(),
            first: indices
                .iter()
                .filter_map(returned)
                .min()
                .filter(|_| value != 0),
            last: indices
                .iter()
                .map(|place| (history[*place].called, *place))
                .max(),
        }))
    }

    /// Returns whether any operation of the block has completed, or the block holds the initial
    /// value.
    const fn ends(&self) -> bool {
        self.value == 0 || self.first.is_some()
    }

    /// Returns whether an operation of the block completed before `instant`. This is always true
    /// for the initial value.
    fn done_by(&self, instant: Time) -> bool {
        match self.first {
            Some((returned, _)) => returned < instant,
            None => self.value == 0,
        }
    }
}

/// Shrinks a counterexample by removing the operations that it does not need.
fn minimize(history: &[Operation], mut counterexample: Vec<usize>) -> Vec<usize> {
    let mut place = 0;
    while place < counterexample.len() {
        let mut fewer = counterexample.clone();
        fewer.remove(place);
        if Blocks::of(history, &fewer).is_ok_and(|blocks| blocks.has_cycle()) {
            counterexample = fewer;
        } else {
            place += 1;
        }
    }
    counterexample
}

impl Blocks {
    /// Returns whether two blocks must each precede the other. This takes quadratic time, so it
    /// suits only a few operations.
    fn has_cycle(&self) -> bool {
        let before = |one: &ValueBlock, other: &ValueBlock| {
            one.value != other.value && other.last.is_some_and(|(called, _)| one.done_by(called))
        };
        let mut all = self.all.iter();
        self.early().is_some()
            || all.any(|one| {
                self.all
                    .iter()
                    .any(|other| before(one, other) && before(other, one))
            })
    }
}
