//! A persistent append-only list, whose clones and prefixes share their structure.
//!
//! Each link points to its predecessor and has a jump pointer, so that any index is found in
//! logarithmic time (Myers, *An applicative random-access stack*, IPL 1983). A log that many nodes
//! hold, that messages carry and that every snapshot copies is stored once.

use std::fmt::{self, Debug};
use std::rc::Rc;

/// A list indexed from 1, or from a later index if it was started there.
pub struct Chain<T>(Option<Rc<Link<T>>>);

struct Link<T> {
    thing: T,
    place: u64,
    before: Chain<T>,
    /// The jump pointer: an earlier link, chosen so that any link is a few jumps away.
    far: Chain<T>,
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
impl<T> Drop for Link<T> {
    fn drop(&mut self) {
        self.far = Chain::new();
        let mut next = self.before.0.take();
        while let Some(mut link) = next.and_then(Rc::into_inner) {
            next = link.before.0.take();
        }
    }
}

impl<T> Default for Chain<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T> Chain<T> {
    pub const fn new() -> Self {
        Self(None)
    }

    /// A chain that starts at index `place`, without the elements before it.
    pub fn from(place: u64, thing: T) -> Self {
        Self(Some(Rc::new(Link {
            thing,
            place,
            before: Self::new(),
            far: Self::new(),
        })))
    }

    /// The last index; 0 if the chain is empty.
    pub fn len(&self) -> u64 {
        self.0.as_ref().map_or(0, |link| link.place)
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn last(&self) -> Option<&T> {
        self.0.as_ref().map(|link| &link.thing)
    }

    pub fn push(&mut self, thing: T) {
        let before = std::mem::take(self);
        let far = match &before.0 {
            Some(link) if link.place - link.far.len() == link.far.len() - link.far.farther() => {
                link.far
                    .0
                    .as_ref()
                    .map_or_else(Self::new, |far| far.far.clone())
            }
            _ => before.clone(),
        };
        *self = Self(Some(Rc::new(Link {
            thing,
            place: before.len() + 1,
            before,
            far,
        })));
    }

    /// The index that the last link's jump pointer leads to.
    fn farther(&self) -> u64 {
        self.0.as_ref().map_or(0, |link| link.far.len())
    }

    /// The prefix up to and including an index.
    pub fn upto(&self, place: u64) -> &Self {
        let mut at = self;
        while let Some(link) = at.0.as_ref().filter(|link| link.place > place) {
            at = link.back(link.far.len() >= place);
        }
        at
    }

    /// The element at an index.
    pub fn get(&self, place: u64) -> Option<&T> {
        let link = self.upto(place).0.as_ref()?;
        (link.place == place).then_some(&link.thing)
    }

    /// The index of the last element for which `later` is false; it must be true for just a suffix.
    pub fn last_before(&self, later: impl Fn(&T) -> bool) -> u64 {
        let mut at = self;
        while let Some(link) = at.0.as_ref().filter(|link| later(&link.thing)) {
            at = link.back(link.far.last().is_some_and(&later));
        }
        at.len()
    }
}

impl<T> Link<T> {
    /// Follows the jump pointer if `leaps`, and otherwise the predecessor.
    const fn back(&self, leaps: bool) -> &Chain<T> {
        if leaps { &self.far } else { &self.before }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_place_is_found_and_beginnings_are_shared() {
        let mut chain = Chain::new();
        for place in 1..=3000_u64 {
            chain.push(place * 2);
        }
        for place in 1..=3000 {
            assert_eq!(chain.get(place), Some(&(place * 2)));
            assert_eq!(chain.upto(place).len(), place);
        }
        assert_eq!((chain.get(0), chain.get(3001)), (None, None));
        assert_eq!(chain.last_before(|thing| *thing > 101), 50);
        let mut other = chain.upto(10).clone();
        other.push(7);
        assert_eq!((other.len(), other.last()), (11, Some(&7)));
        assert_eq!(chain.get(11), Some(&22));
    }

    #[test]
    fn few_leaps_lead_to_any_place_and_a_long_chain_goes_quietly() {
        let mut chain = Chain::new();
        for _ in 0..1_000_000 {
            chain.push(());
        }
        let (mut at, mut leaps) = (&chain, 0);
        while let Some(link) = at.0.as_ref().filter(|link| link.place > 123_456) {
            at = link.back(link.far.len() >= 123_456);
            leaps += 1;
        }
        assert!(leaps < 60, "{leaps}");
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
