//! The contents of blocks: words from a vocabulary small enough for one chart [9].
//!
//! A block holds only the count of each word, with a checksum. Generated words follow Zipf's law
//! and depend only on the operation and their position, so the correct result of a job can be
//! computed again at any time.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::names::Attempt;
use super::word_counts::{self, TextCounts, WordCounts};
use quorumscope_engine::base::rng::{below, mix};
use quorumscope_engine::model::protocol::Op;
use std::rc::Rc;

/// The words of generated blocks, the most frequent first.
pub const WORDS: [&str; 12] = [
    "the", "of", "and", "to", "in", "is", "node", "clock", "fault", "quorum", "leader", "zeal",
];

/// How often each word occurs.
pub type Counts = [u32; WORDS.len()];

/// The least common multiple of 1 to 12. By Zipf's law, word k has weight `ZIPF_SCALE / k`.
const ZIPF_SCALE: u64 = 27_720;

/// The prefix sums of the word weights.
const CUMULATIVE_WEIGHTS: [u64; WORDS.len()] = {
    let mut cumulative = [ZIPF_SCALE; WORDS.len()];
    let mut word = 1;
    while word < WORDS.len() {
        cumulative[word] = cumulative[word - 1] + ZIPF_SCALE / (word as u64 + 1);
        word += 1;
    }
    cumulative
};

/// A block's data and checksum [8].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Content {
    /// The counts of generated words; all zero if the user supplied the input text.
    pub counts: Counts,
    from_text: TextCounts,
    checksum: u64,
    /// The reduce attempt and map index, if this is a map output partition instead of a block.
    pub(super) partition: Option<(Attempt, u32)>,
}

impl Content {
    pub(super) fn new(words: WordCounts) -> Rc<Self> {
        Rc::new(Self {
            checksum: words.digest(),
            counts: words.generated,
            from_text: words.from_text,
            partition: None,
        })
    }

    /// Returns all word counts of this block.
    pub(super) fn tally(&self) -> WordCounts {
        WordCounts {
            generated: self.counts,
            from_text: self.from_text.clone(),
        }
    }

    /// Returns whether the checksum matches the data.
    pub(super) fn is_intact(&self) -> bool {
        word_counts::digest(&self.counts, &self.from_text) == self.checksum
    }

    /// Returns a copy with one bit flipped, as by corruption that the network does not detect. The
    /// random `bits` choose the word.
    pub(super) fn corrupted(&self, bits: u64) -> Rc<Self> {
        let mut corrupted = self.clone();
        match self.from_text.len() as u64 {
            0 => corrupted.counts[below(bits, WORDS.len() as u64) as usize] ^= 1,
            words => corrupted.from_text[below(bits, words) as usize].1 ^= 1,
        }
        Rc::new(corrupted)
    }
}

/// Generates the word counts of an input block, with `op.random_bits` as the random seed [9].
pub(super) fn generate_block(op: Op, block_index: u32, words: u32) -> Counts {
    let mut counts = [0; WORDS.len()];
    for index in 0..words {
        counts[word_at(op, block_index, index)] += 1;
    }
    counts
}

/// Returns the word at position `index` of a generated block, as an index into [`WORDS`].
#[inline]
pub(super) fn word_at(op: Op, block_index: u32, index: u32) -> usize {
    let position = u64::from(block_index) << 32 | u64::from(index);
    let total_weight = CUMULATIVE_WEIGHTS[WORDS.len() - 1];
    let sample = below(
        mix(op.random_bits ^ mix(position.wrapping_add(1))),
        total_weight,
    );
    CUMULATIVE_WEIGHTS.partition_point(|cumulative| *cumulative <= sample)
}

/// Returns the counts of the words that hash to `partition`, with all other counts zero [21].
pub(super) fn partition(counts: &Counts, partition: u32, partitions: u32) -> Counts {
    let mut filtered = *counts;
    for (word, count) in (1..).zip(&mut filtered) {
        if below(mix(word), partitions.into()) != u64::from(partition) {
            *count = 0;
        }
    }
    filtered
}

/// Adds `counts` to `sums`.
pub(super) fn add(sums: &mut Counts, counts: &Counts) {
    for (sum, count) in sums.iter_mut().zip(counts) {
        *sum += count;
    }
}

/// Returns the correct word counts of a client's file.
pub(super) fn expected_counts(op: Op, blocks: u32, words: u32) -> Counts {
    let mut sums = [0; WORDS.len()];
    for block_index in 0..blocks {
        add(&mut sums, &generate_block(op, block_index, words));
    }
    sums
}

/// Returns a hash of the counts.
pub(super) fn digest(counts: &Counts) -> u64 {
    counts.iter().fold(1, |digest, count| {
        mix(digest ^ u64::from(*count).wrapping_add(1))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::model::protocol::NodeId;

    #[test]
    fn each_word_is_in_exactly_one_partition() {
        let op = Op {
            random_bits: 7,
            ..Op::plain(NodeId(5), 1, false)
        };
        let all = generate_block(op, 3, 1000);
        assert_eq!(all.iter().sum::<u32>(), 1000);
        assert!(all[0] > 2 * all[5], "{all:?}");
        let mut sums = [0; WORDS.len()];
        (0..4).for_each(|index| add(&mut sums, &partition(&all, index, 4)));
        assert_eq!(sums, all);
        assert_ne!(generate_block(op, 4, 1000), all);
    }

    #[test]
    fn the_checksum_detects_corruption() {
        let block = Content::new([3; WORDS.len()].into());
        assert!(block.is_intact());
        assert!((0..99).all(|bits| !block.corrupted(mix(bits)).is_intact()));
    }
}
