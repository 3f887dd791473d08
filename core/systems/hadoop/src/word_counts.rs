//! Word counts of generated blocks or of a given text, as tasks partition and sum them [21, 22].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::content::{self, Counts, WORDS};
use quorumscope_engine::base::rng::mix;
use serde_json::{Map, Value};

/// The words of a given text with their counts, sorted by word.
pub(super) type TextCounts = Vec<(&'static str, u32)>;

/// The number of times that each word occurs. A run uses one of the two fields, and the other stays
/// empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct WordCounts {
    /// The counts of generated words.
    pub(super) generated: Counts,
    /// The counts of the words in a user's text.
    pub(super) from_text: TextCounts,
}

impl From<Counts> for WordCounts {
    fn from(generated: Counts) -> Self {
        let from_text = Vec::new();
        Self {
            generated,
            from_text,
        }
    }
}

impl WordCounts {
    /// Counts a text as Hadoop's `WordCount` does.
    pub(super) fn of(text: &'static str) -> Self {
        let mut tally = Self::default();
        split(text).for_each(|word| tally.count(word, 1));
        tally
    }

    fn count(&mut self, word: &'static str, times: u32) {
        match self.from_text.binary_search_by_key(&word, |(key, _)| key) {
            Ok(index) => self.from_text[index].1 += times,
            Err(index) => self.from_text.insert(index, (word, times)),
        }
    }

    pub(super) fn add(&mut self, other: &Self) {
        content::add(&mut self.generated, &other.generated);
        for (word, times) in &other.from_text {
            self.count(word, *times);
        }
    }

    /// Returns the counts of the words that hash to `partition`.
    pub(super) fn partition(&self, partition: u32, partitions: u32) -> Self {
        let in_partition = |(word, _): &&(&str, u32)| hash(word) % partitions == partition;
        Self {
            generated: content::partition(&self.generated, partition, partitions),
            from_text: self
                .from_text
                .iter()
                .filter(in_partition)
                .copied()
                .collect(),
        }
    }

    /// Returns the words that occur, with their counts.
    pub(super) fn non_zero(&self) -> impl Iterator<Item = (&'static str, u32)> + '_ {
        let generated = WORDS.into_iter().zip(self.generated);
        let counts = generated.chain(self.from_text.iter().copied());
        counts.filter(|(_, count)| *count > 0)
    }

    /// Returns the non-zero counts as a JSON object.
    pub(super) fn to_value(&self) -> Value {
        let field = |(word, count): (&str, u32)| (word.to_owned(), Value::from(count));
        self.non_zero().map(field).collect::<Map<_, _>>().into()
    }

    pub(super) fn digest(&self) -> u64 {
        digest(&self.generated, &self.from_text)
    }
}

/// Splits a text into words. Like Java's `StringTokenizer`, this splits only at ASCII white space.
pub(super) fn split(text: &str) -> impl Iterator<Item = &str> {
    text.split_ascii_whitespace()
}

/// The most characters of a word that cards and labels show.
pub(super) const SHOWN_LENGTH: usize = 11;

/// Returns a hash of the words and their counts.
pub(super) fn digest(generated: &Counts, from_text: &TextCounts) -> u64 {
    from_text
        .iter()
        .fold(content::digest(generated), |digest, (word, count)| {
            let mix_byte = |digest, byte| mix(digest ^ u64::from(byte));
            mix(word.bytes().fold(digest, mix_byte) ^ u64::from(*count) << 8)
        })
}

/// Returns the hash that Hadoop's `HashPartitioner` takes of a `Text` key.
pub(super) fn hash(word: &str) -> u32 {
    // The arithmetic is Java's, with signed bytes and 32-bit wrapping. The sign bit is cleared at
    // the end.
    let step = |hash: i32, byte: u8| hash.wrapping_mul(31).wrapping_add((byte as i8).into());
    (word.bytes().fold(1, step) & i32::MAX).unsigned_abs()
}
