//! A persistent append-only list, whose clones and prefixes share their structure.
//!
//! Each link points to its predecessor and has a jump pointer, so that any index is found in
//! logarithmic time (Myers, *An applicative random-access stack*, IPL 1983). A log that many nodes
//! hold, that messages carry and that every snapshot copies is stored once.

use std::fmt::{self, Debug};
use std::rc::Rc;

/// A persistent list that is indexed from 1, or from a later index if it was started there.
pub struct Chain<T>(Option<Rc<ChainLink<T>>>);

struct ChainLink<T> {
    value: T,
    index: u64,
    previous: Chain<T>,
    /// The jump pointer: an earlier link, chosen so that any link is a few jumps away.
    jump: Chain<T>,
}

impl<T> Clone for Chain<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> Debug for Chain<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Chain(of {})", self.len())
    }
}

/// Drops iteratively: recursion would overflow the stack on a long chain.
impl<T> Drop for ChainLink<T> {
    fn drop(&mut self) {
        self.jump = Chain::new();
        let mut next = self.previous.0.take();
        while let Some(mut link) = next.and_then(Rc::into_inner) {
            next = link.previous.0.take();
        }
    }
}

impl<T> Default for Chain<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T> Chain<T> {
    /// Creates an empty chain.
    pub const fn new() -> Self {
        Self(None)
    }

    /// Creates a chain that starts with `value` at `index`, without the entries before it.
    pub fn from(index: u64, value: T) -> Self {
        Self(Some(Rc::new(ChainLink {
            value,
            index,
            previous: Self::new(),
            jump: Self::new(),
        })))
    }

    /// Returns the last index, or 0 if the chain is empty.
    pub fn len(&self) -> u64 {
        self.0.as_ref().map_or(0, |link| link.index)
    }

    /// Returns whether the chain has no entries.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the last entry, if any.
    pub fn last(&self) -> Option<&T> {
        self.0.as_ref().map(|link| &link.value)
    }

    /// Appends an entry.
    pub fn push(&mut self, value: T) {
        let previous = std::mem::take(self);
        // If the two previous jumps have equal length, the new jump spans both. Otherwise it leads
        // to the predecessor.
        let jump = match &previous.0 {
            Some(link)
                if link.index - link.jump.len() == link.jump.len() - link.jump.jump_target() =>
            {
                link.jump
                    .0
                    .as_ref()
                    .map_or_else(Self::new, |jump| jump.jump.clone())
            }
            _ => previous.clone(),
        };
        *self = Self(Some(Rc::new(ChainLink {
            value,
            index: previous.len() + 1,
            previous,
            jump,
        })));
    }

    /// Returns the index to which the last link's jump pointer leads.
    fn jump_target(&self) -> u64 {
        self.0.as_ref().map_or(0, |link| link.jump.len())
    }

    /// Returns the prefix up to and including `index`.
    pub fn upto(&self, index: u64) -> &Self {
        let mut prefix = self;
        while let Some(link) = prefix.0.as_ref().filter(|link| link.index > index) {
            // Take the jump unless it would overshoot the index.
            prefix = link.back(link.jump.len() >= index);
        }
        prefix
    }

    /// Returns the entry at `index`, if the chain has it.
    pub fn get(&self, index: u64) -> Option<&T> {
        let link = self.upto(index).0.as_ref()?;
        (link.index == index).then_some(&link.value)
    }

    /// Returns the index of the last entry for which `later` is false. `later` must be true for a
    /// suffix of the chain, and false before it.
    pub fn last_before(&self, later: impl Fn(&T) -> bool) -> u64 {
        let mut prefix = self;
        while let Some(link) = prefix.0.as_ref().filter(|link| later(&link.value)) {
            prefix = link.back(link.jump.last().is_some_and(&later));
        }
        prefix.len()
    }
}

impl<T> ChainLink<T> {
    /// Follows the jump pointer if `jumps`, and otherwise the predecessor.
    const fn back(&self, jumps: bool) -> &Chain<T> {
        if jumps { &self.jump } else { &self.previous }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_index_is_found_and_prefixes_are_shared() {
        let mut chain = Chain::new();
        for index in 1..=3000_u64 {
            chain.push(index * 2);
        }
        for index in 1..=3000 {
            assert_eq!(chain.get(index), Some(&(index * 2)));
            assert_eq!(chain.upto(index).len(), index);
        }
        assert_eq!((chain.get(0), chain.get(3001)), (None, None));
        assert_eq!(chain.last_before(|value| *value > 101), 50);
        let mut other = chain.upto(10).clone();
        other.push(7);
        assert_eq!((other.len(), other.last()), (11, Some(&7)));
        assert_eq!(chain.get(11), Some(&22));
    }

    #[test]
    fn lookup_is_logarithmic_and_drop_does_not_overflow() {
        let mut chain = Chain::new();
        for _ in 0..1_000_000 {
            chain.push(());
        }
        let mut at = &chain;
        let mut jumps = 0;
        while let Some(link) = at.0.as_ref().filter(|link| link.index > 123_456) {
            at = link.back(link.jump.len() >= 123_456);
            jumps += 1;
        }
        assert!(jumps < 60, "{jumps}");
        drop(chain);
    }

    #[test]
    fn a_chain_can_begin_anywhere() {
        let mut chain = Chain::from(40, 'a');
        "bcdefgh".chars().for_each(|letter| chain.push(letter));
        assert_eq!(chain.len(), 47);
        assert_eq!(
            (chain.get(39), chain.get(40), chain.get(43)),
            (None, Some(&'a'), Some(&'d'))
        );
    }
}
