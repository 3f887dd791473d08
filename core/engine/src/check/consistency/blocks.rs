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
        let constrains = |index: &&usize| {
            let operation = &history[**index];
            operation.writes || operation.returned.is_some()
        };
        // Sort by value, with each write before its reads.
        let sort_key = |index: usize| [history[index].value, (!history[index].writes).into()];
        let sorted = by(
            indices.iter().filter(constrains).copied().collect(),
            &sort_key,
        );
        let mut all = Vec::new();
        for block in
            sorted.chunk_by(|operation, other| history[*operation].value == history[*other].value)
        {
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
        let mut blocks = self.all.iter();
        blocks.find_map(|block| Some(vec![block.early?, block.write?]))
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
        // Sort the blocks by their earliest response. Adding 1 to each time puts the initial value
        // first.
        let first = |index: usize| match self.all[index].first {
            None => [0, 0],
            Some((returned, first)) => [returned.0 + 1, first as u64],
        };
        let ended = (0..self.all.len()).filter(|index| self.all[*index].ends());
        let by_response = by(ended.collect(), &first).into_iter();
        let by_response: Vec<&ValueBlock> = by_response.map(|index| &self.all[index]).collect();
        // For each prefix of `by_response`, find the two blocks with the latest invocations. Two
        // are needed, because one may be the very block that is being tested.
        let mut latest: Vec<[Option<&ValueBlock>; 2]> = Vec::with_capacity(by_response.len());
        for block in &by_response {
            let [latest_block, runner_up] = latest.last().copied().unwrap_or_default();
            latest.push(match latest_block {
                Some(latest_block) if latest_block.last >= block.last => match runner_up {
                    Some(runner_up) if runner_up.last >= block.last => {
                        [Some(latest_block), Some(runner_up)]
                    }
                    _ => [Some(latest_block), Some(block)],
                },
                latest_block => [Some(block), latest_block],
            });
        }
        self.all.iter().find_map(|block| {
            let (called, last_invoked) = block.last?;
            // The blocks that precede this block are those with a response before its last
            // invocation.
            let preceding_count = by_response.partition_point(|other| other.done_by(called));
            // If any of those blocks must also follow this block, the one with the latest
            // invocation must.
            let others = latest.get(preceding_count.checked_sub(1)?)?;
            let mut others = others.iter().flatten();
            let other = others.find(|other| other.value != block.value)?;
            let (_, other_last_invoked) =
                other.last.filter(|(called, _)| block.done_by(*called))?;
            // The evidence is the earliest response, the latest invocation and the write of both
            // blocks.
            let first_responses = [block.first, other.first].into_iter().flatten();
            let counterexample = first_responses
                .map(|(_, index)| index)
                .chain([last_invoked, other_last_invoked]);
            let counterexample = counterexample.chain(block.write).chain(other.write);
            let mut counterexample = by(counterexample.collect(), &|index| [0, index as u64]);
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
        // Only the initial value, 0, needs no write.
        if value != 0 {
            write.ok_or(first)?;
        }
        let early =
            |index: &&usize| write.is_some_and(|write| history[**index].before(&history[write]));
        // A pending write that no read returned need not have taken effect.
        if indices.len() == 1 && history[first].returned.is_none() {
            return Ok(None);
        }
        let returned = |index: &usize| Some((history[*index].returned?, *index));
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
                .map(|index| (history[*index].called, *index))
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
    let mut position = 0;
    while position < counterexample.len() {
        let mut reduced = counterexample.clone();
        reduced.remove(position);
        if Blocks::of(history, &reduced).is_ok_and(|blocks| blocks.has_cycle()) {
            counterexample = reduced;
        } else {
            position += 1;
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
        let mut blocks = self.all.iter();
        self.early().is_some()
            || blocks.any(|one| {
                self.all
                    .iter()
                    .any(|other| before(one, other) && before(other, one))
            })
    }
}
