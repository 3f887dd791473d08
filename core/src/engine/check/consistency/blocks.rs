//! The operations of a key by what they wrote or read.

use super::Operation;
use crate::engine::base::sorted::by;
use crate::engine::base::time::Time;

/// The operations of one key by value: a write and its reads.
pub(super) struct Blocks {
    /// In the order of their values.
    all: Vec<Block>,
}

/// A value, and the operations that bound when it was there.
#[derive(Clone, Copy, Debug)]
pub(super) struct Block {
    pub(super) value: u64,
    /// Its write; none of what was there at the start.
    pub(super) write: Option<usize>,
    /// The operation that returned first, with when; none of what was there at the start, which is
    /// before all, or where none returned.
    first: Option<(Time, usize)>,
    /// A read that was over before the write was called: no time explains it.
    early: Option<usize>,
    /// The operation that was called last, with when.
    last: Option<(Time, usize)>,
}

impl Blocks {
    /// Sorts the operations of a key; or a read of what nobody had begun to write when it returned.
    pub(super) fn of(history: &[Operation], places: &[usize]) -> Result<Self, usize> {
        // A read that was not answered says nothing.
        let says = |place: &&usize| {
            let one = &history[**place];
            one.writes || one.returned.is_some()
        };
        let value = |place: usize| [history[place].value, (!history[place].writes).into()];
        let sorted = by(places.iter().filter(says).copied().collect(), &value);
        let mut all = Vec::new();
        for block in sorted.chunk_by(|one, other| history[*one].value == history[*other].value) {
            all.extend(Block::of(history, block)?);
        }
        Ok(Self { all })
    }

    pub(super) fn all(&self) -> &[Block] {
        &self.all
    }

    /// A read that was over before its write was called, with that.
    pub(super) fn early(&self) -> Option<Vec<usize>> {
        let mut all = self.all.iter();
        all.find_map(|block| Some(vec![block.early?, block.write?]))
    }

    /// The place of a value among the blocks.
    pub(super) fn place(&self, value: u64) -> Option<usize> {
        self.all
            .binary_search_by_key(&value, |block| block.value)
            .ok()
    }

    /// The write of a value.
    pub(super) fn writer(&self, value: u64) -> Option<usize> {
        self.all[self.place(value)?].write
    }

    /// Two blocks each of which has to come before the other by real time, as the operations that
    /// show it. Where blocks wait for each other in a circle of any length, two of them do: the one
    /// whose last call is latest, and the one after it.
    pub(super) fn circle(&self, history: &[Operation]) -> Option<Vec<usize>> {
        if let Some(early) = self.early() {
            return Some(early);
        }
        let first = |place: usize| match self.all[place].first {
            None => [0, 0],
            Some((returned, first)) => [returned.0 + 1, first as u64],
        };
        let ended = (0..self.all.len()).filter(|place| self.all[*place].ends());
        let by_first = by(ended.collect(), &first).into_iter();
        let by_first: Vec<&Block> = by_first.map(|place| &self.all[place]).collect();
        // Of the blocks up to each, the two that were asked for last.
        let mut latest: Vec<[Option<&Block>; 2]> = Vec::with_capacity(by_first.len());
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
            // Those that must come before this one, for they were done when it was asked for.
            let before = by_first.partition_point(|other| other.done_by(called));
            let others = latest.get(before.checked_sub(1)?)?;
            let mut others = others.iter().flatten();
            let other = others.find(|other| other.value != block.value)?;
            let (_, newest) = other.last.filter(|(called, _)| block.done_by(*called))?;
            let firsts = [block.first, other.first].into_iter().flatten();
            let shown = firsts.map(|(_, place)| place).chain([last, newest]);
            let shown = shown.chain(block.write).chain(other.write);
            let mut shown = by(shown.collect(), &|place| [0, place as u64]);
            shown.dedup();
            Some(fewest(history, shown))
        })
    }
}

impl Block {
    /// A write with its reads, the write first.
    fn of(history: &[Operation], places: &[usize]) -> Result<Option<Self>, usize> {
        let (first, value) = (places[0], history[places[0]].value);
        let write = history[first].writes.then_some(first);
        if value != 0 {
            write.ok_or(first)?;
        }
        let early =
            |place: &&usize| write.is_some_and(|write| history[**place].before(&history[write]));
        // A write that nobody saw and that was not answered need not have happened.
        if places.len() == 1 && history[first].returned.is_none() {
            return Ok(None);
        }
        let returned = |place: &usize| Some((history[*place].returned?, *place));
        Ok(Some(Self {
            value,
            write,
            early: places.iter().find(early).copied(),
            first: places
                .iter()
                .filter_map(returned)
                .min()
                .filter(|_| value != 0),
            last: places
                .iter()
                .map(|place| (history[*place].called, *place))
                .max(),
        }))
    }

    /// Whether anything of it ended, or it was there from the start.
    const fn ends(&self) -> bool {
        self.value == 0 || self.first.is_some()
    }

    /// Whether something of it was over before an instant.
    fn done_by(&self, instant: Time) -> bool {
        match self.first {
            Some((returned, _)) => returned < instant,
            None => self.value == 0,
        }
    }
}

/// As few of these operations as still show that no order explains them.
fn fewest(history: &[Operation], mut shown: Vec<usize>) -> Vec<usize> {
    let mut place = 0;
    while place < shown.len() {
        let mut fewer = shown.clone();
        fewer.remove(place);
        match Blocks::of(history, &fewer).is_ok_and(|blocks| blocks.circles()) {
            true => shown = fewer,
            false => place += 1,
        }
    }
    shown
}

impl Blocks {
    /// Whether two blocks have to come before each other; for a few operations.
    fn circles(&self) -> bool {
        let before = |one: &Block, other: &Block| {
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
