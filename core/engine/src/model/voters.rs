//! Sets of voters, for counting votes towards a quorum.
//!
//! A [`Voters`] set has one bit for each replica, so a replica that votes twice counts once. The
//! set accepts only an [`AuthenticatedSender`], so protocol code cannot add a vote that was never
//! cast. A set with a quorum can therefore serve as a certificate.

use crate::model::protocol::{AuthenticatedSender, NodeId};

/// The replicas that cast a matching vote.
#[derive(Clone, Debug, Default)]
pub struct Voters {
    bits: Bits,
    count: u32,
}

/// A bit set with one bit for each replica. The first 128 bits need no allocation.
#[derive(Clone, Debug)]
enum Bits {
    Few([u64; 2]),
    Many(Box<[u64]>),
}

impl Default for Bits {
    fn default() -> Self {
        Self::Few([0; 2])
    }
}

impl Voters {
    /// Returns the heap size of a set for `n` replicas, in bytes.
    pub const fn bytes_among(n: u32) -> usize {
        if n > 128 {
            n.next_power_of_two() as usize / 8
        } else {
            0
        }
    }

    /// Counts a vote. Returns `false` if this replica has already voted.
    #[inline(always)]
    pub fn insert(&mut self, who: AuthenticatedSender) -> bool {
        let index = who.sender().index();
        let word = match &mut self.bits {
            Bits::Few(words) if index < 128 => &mut words[index / 64],
            Bits::Many(words) if index / 64 < words.len() => &mut words[index / 64],
            _ => return self.insert_beyond(who),
        };
        let before = *word;
        *word |= 1u64 << (index % 64);
        // The obvious test, `before & bit == 0`, is avoided on purpose. rustc has miscompiled a
        // comparison with a constant whose result is both counted and branched on
        // (rust-lang/rust#158206).
        let is_new = *word != before;
        self.count += u32::from(is_new);
        is_new
    }

    #[inline(always)]
    fn words(&self) -> &[u64] {
        match &self.bits {
            Bits::Few(words) => words,
            Bits::Many(words) => words,
        }
    }

    /// Grows the set so that it has a bit for `who`, and then counts the vote.
    #[cold]
    #[inline(never)]
    fn insert_beyond(&mut self, who: AuthenticatedSender) -> bool {
        let mut words = vec![0; (who.sender().index() / 64 + 1).next_power_of_two()];
        words[..self.words().len()].copy_from_slice(self.words());
        self.bits = Bits::Many(words.into());
        self.insert(who)
    }

    /// Adds all voters of another set, such as a certificate.
    pub fn merge(&mut self, other: &Self) {
        if let (Bits::Few(words), Bits::Few(others)) = (&mut self.bits, &other.bits) {
            *words = [words[0] | others[0], words[1] | others[1]];
            self.count = words[0].count_ones() + words[1].count_ones();
            return;
        }
        for voter in other.iter() {
            self.insert(AuthenticatedSender::new(voter));
        }
    }

    /// Returns how many different replicas have voted.
    #[must_use]
    pub const fn count(&self) -> u32 {
        self.count
    }

    /// Returns whether `who` has voted.
    #[must_use]
    pub fn contains(&self, who: NodeId) -> bool {
        let word = who.index() / 64;
        let bit = 1u64 << (who.index() % 64);
        self.words().get(word).is_some_and(|bits| bits & bit != 0)
    }

    /// Removes all votes.
    pub fn clear(&mut self) {
        *self = Self::default();
    }

    /// Returns the voters in ascending order of their IDs.
    pub fn iter(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.words().iter().enumerate().flat_map(|(word, &bits)| {
            // `bits & (bits - 1)` clears the lowest set bit, so each step yields the next voter.
            let remaining =
                std::iter::successors(Some(bits), |bits| Some(bits & bits.wrapping_sub(1)));
            remaining
                .take_while(|bits| *bits != 0)
                .map(move |bits| NodeId(word as u16 * 64 + bits.trailing_zeros() as u16))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merged_votes_count_once() {
        let of = |ids: &[u16]| {
            let mut voters = Voters::default();
            for id in ids {
                voters.insert(AuthenticatedSender::new(NodeId(*id)));
            }
            voters
        };
        for last in [100, 200] {
            let mut all = of(&[1, 70]);
            all.merge(&of(&[2, 70, last]));
            assert_eq!(all.count(), 4);
            assert!(all.iter().eq([1, 2, 70, last].map(NodeId)));
        }
    }

    #[test]
    fn a_replica_counts_once() {
        let mut voters = Voters::default();
        for id in [3, 64, 3, 999, 64, 3] {
            voters.insert(AuthenticatedSender::new(NodeId(id)));
        }
        assert_eq!(voters.count(), 3);
        assert_eq!(
            voters.iter().collect::<Vec<_>>(),
            [NodeId(3), NodeId(64), NodeId(999)]
        );
        assert!(voters.contains(NodeId(999)) && !voters.contains(NodeId(998)));
        voters.clear();
        assert_eq!(voters.count(), 0);
        assert!(voters.iter().next().is_none());
    }
}
