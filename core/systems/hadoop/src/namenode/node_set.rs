//! Bit sets of DataNodes, for fast random selection in large clusters.

use quorumscope_engine::base::rng::below;
use quorumscope_engine::model::protocol::NodeId;
use std::ops::Range;

/// A set of DataNodes.
#[derive(Clone, Debug)]
pub(super) struct NodeSet {
    /// The node ID of the first DataNode.
    first: u16,
    words: Vec<u64>,
}

impl NodeSet {
    pub(super) fn empty(nodes: &Range<u16>) -> Self {
        Self {
            first: nodes.start,
            words: vec![0; nodes.len().div_ceil(64)],
        }
    }

    /// Returns the index of the word that holds a node's bit, and the mask of that bit.
    fn find(&self, node: NodeId) -> Option<(usize, u64)> {
        let index = usize::from(node.0.checked_sub(self.first)?);
        (index / 64 < self.words.len()).then_some((index / 64, 1 << (index % 64)))
    }

    pub(super) fn contains(&self, node: NodeId) -> bool {
        self.find(node)
            .is_some_and(|(word, bit)| self.words[word] & bit != 0)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.words.iter().all(|word| *word == 0)
    }

    /// Adds or removes a node.
    pub(super) fn set(&mut self, node: NodeId, on: bool) {
        if let Some((word, bit)) = self.find(node) {
            self.words[word] = self.words[word] & !bit | if on { bit } else { 0 };
        }
    }

    /// Returns this set without `nodes`.
    pub(super) fn without(&self, nodes: &[NodeId]) -> Self {
        let mut others = self.clone();
        nodes.iter().for_each(|node| others.set(*node, false));
        others
    }

    /// Returns the members whose indexes lie inside `range`, or outside it if `inside` is false.
    pub(super) fn filter_range(&self, range: &Range<usize>, inside: bool) -> Self {
        // This closure masks the bits of a word whose overall positions are below `index`.
        let ones = |index: usize, word: usize| match index.saturating_sub(word * 64) {
            64.. => u64::MAX,
            bits => (1 << bits) - 1,
        };
        let filter_word = |(word_index, word): (usize, &u64)| {
            let in_range = ones(range.end, word_index) & !ones(range.start, word_index);
            word & if inside { in_range } else { !in_range }
        };
        Self {
            first: self.first,
            words: self.words.iter().enumerate().map(filter_word).collect(),
        }
    }

    /// Returns a uniformly random member, chosen by the random `bits`, or `None` if the set is
    /// empty.
    pub(super) fn choose(&self, bits: u64) -> Option<NodeId> {
        let counts = self.words.iter().map(|word| word.count_ones());
        let mut rank = below(bits, counts.sum::<u32>().max(1).into()) as u32;
        for (first_bit, word) in (0..).step_by(64).zip(&self.words) {
            if rank < word.count_ones() {
                // Clear the `rank` lowest set bits, so that the chosen member is the lowest that
                // remains.
                let rest = (0..rank).fold(*word, |rest, _| rest & (rest - 1));
                return Some(NodeId(
                    self.first + first_bit + rest.trailing_zeros() as u16,
                ));
            }
            rank -= word.count_ones();
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::base::rng::mix;

    /// The reference implementation of `choose`, on a plain list.
    fn choose_naively(nodes: &[u16], bits: u64) -> Option<NodeId> {
        let index = below(bits, nodes.len().max(1) as u64);
        nodes.get(index as usize).map(|node| NodeId(*node))
    }

    #[test]
    fn choose_matches_a_linear_scan() {
        let all = 3..203;
        let mut set = NodeSet::empty(&all);
        assert_eq!(set.choose(7), None);
        all.clone()
            .for_each(|node| set.set(NodeId(node), node % 7 != 0));
        let excluded: Vec<NodeId> = [3, 66, 67, 200].map(NodeId).into();
        for range in [0..64, 10..130, 199..200, 64..64] {
            for inside in [true, false] {
                let subset = set.without(&excluded).filter_range(&range, inside);
                let expected = all.clone().filter(|node| {
                    let in_range = range.contains(&usize::from(node - 3));
                    node % 7 != 0 && !excluded.contains(&NodeId(*node)) && in_range == inside
                });
                let expected: Vec<u16> = expected.collect();
                assert!(
                    all.clone()
                        .all(|node| subset.contains(NodeId(node)) == expected.contains(&node))
                );
                for bits in (0..50).map(mix) {
                    assert_eq!(
                        subset.choose(bits),
                        choose_naively(&expected, bits),
                        "{range:?}, {inside}"
                    );
                }
            }
        }
    }
}
