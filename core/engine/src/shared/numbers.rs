//! A compact set of sequence numbers that mostly arrive in order.

/// A bitset of numbers from 0, stored only from the first word that has a gap.
///
/// The set allocates nothing while numbers arrive in order, which matters because a node keeps one
/// per peer.
#[derive(Clone, Debug, Default)]
pub struct SequenceSet {
    /// How many full words precede the first one with a gap.
    full: u32,
    /// The first 64-bit word of the bitset that is not all ones.
    word: u64,
    /// The bitset words after `word`, up to the highest number in the set.
    more: Vec<u64>,
}

impl SequenceSet {
    /// Returns whether the set contains `number`.
    pub fn contains(&self, number: u32) -> bool {
        // The numbers in the dropped words are all present.
        let Some(word) = (number / 64).checked_sub(self.full) else {
            return true;
        };
        let word = match word.checked_sub(1) {
            None => self.word,
            Some(index) => self.more.get(index as usize).copied().unwrap_or(0),
        };
        word >> (number % 64) & 1 == 1
    }

    /// Adds a number, and returns whether it is new.
    pub fn insert(&mut self, number: u32) -> bool {
        // The numbers in the dropped words are all present.
        let Some(word) = (number / 64).checked_sub(self.full) else {
            return false;
        };
        let word_offset = word as usize;
        let bit = 1 << (number % 64);
        self.more.resize(self.more.len().max(word_offset), 0);
        let word = match word_offset.checked_sub(1) {
            None => &mut self.word,
            Some(index) => &mut self.more[index],
        };
        let is_new = *word & bit == 0;
        *word |= bit;
        if self.word == u64::MAX {
            self.drop_full_words();
        }
        is_new
    }

    /// Drops the leading words that are full, so that `word` is again the first with a gap.
    fn drop_full_words(&mut self) {
        let full_words = self.more.iter().take_while(|word| **word == u64::MAX);
        let full_words = full_words.count();
        self.full += full_words as u32 + 1;
        self.word = self.more.get(full_words).copied().unwrap_or(0);
        self.more.drain(..(full_words + 1).min(self.more.len()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duplicates_are_detected_and_full_words_are_freed() {
        let mut numbers = SequenceSet::default();
        assert!(numbers.insert(200));
        for number in (0..150).rev() {
            assert!(numbers.insert(number), "{number}");
        }
        assert!(numbers.contains(3) && numbers.contains(200));
        assert!(!numbers.contains(199) && !numbers.contains(1000));
        assert!((0..150).all(|number| !numbers.insert(number)));
        assert!(!numbers.insert(200));
        assert_eq!((numbers.full, numbers.more.len()), (2, 1));
    }
}
