//! A persistent sorted map with structural sharing, for cheap snapshots.
//!
//! Clones share all unchanged pages, so a snapshot of a long run costs little more than the changes
//! since the previous one.

use crate::base::copy_on_write::own;
use std::rc::Rc;

/// The maximum number of entries in a page.
const PAGE: usize = 64;

/// A page of entries, sorted by key.
type Page<K, T> = Rc<Vec<(K, T)>>;

/// A sorted map stored in pages, each indexed by its first key.
#[derive(Clone, Debug)]
pub struct PersistentMap<K, T> {
    pages: Vec<(K, Page<K, T>)>,
    len: usize,
}

impl<K, T> Default for PersistentMap<K, T> {
    fn default() -> Self {
        Self {
            pages: Vec::new(),
            len: 0,
        }
    }
}

impl<K: Copy + Ord, T: Clone> PersistentMap<K, T> {
    pub const fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The page that holds or would hold `key`, and the key's position in it.
    #[inline]
    fn find(&self, key: K) -> (usize, Result<usize, usize>) {
        // Fast path: most lookups are for the last key.
        if let [before @ .., (_, things)] = &self.pages[..]
            && let [older @ .., (last, _)] = &things[..]
            && *last == key
        {
            return (before.len(), Ok(older.len()));
        }
        self.search(key)
    }

    #[inline(never)]
    fn search(&self, key: K) -> (usize, Result<usize, usize>) {
        let page = match self.pages.last() {
            // Most other lookups are for recent keys, on the last page.
            Some((first, _)) if *first <= key => self.pages.len() - 1,
            _ => {
                self.pages
                    .partition_point(|(first, _)| *first <= key)
                    .max(1)
                    - 1
            }
        };
        let things = self.pages.get(page).map_or(&[][..], |(_, things)| things);
        let place = match things {
            [.., (last, _)] if *last < key => Err(things.len()),
            [.., (before, _), (last, _)] if *before < key && key < *last => Err(things.len() - 1),
            _ => things.binary_search_by(|(known, _)| known.cmp(&key)),
        };
        (page, place)
    }

    pub fn get(&self, key: K) -> Option<&T> {
        let (page, place) = self.find(key);
        let place = place.ok()?;
        Some(&self.pages[page].1[place].1)
    }

    /// The value for `key`, inserted with `new` if it is absent.
    pub fn get_or(&mut self, key: K, new: impl FnOnce() -> T) -> &mut T {
        let (page, place) = match self.find(key) {
            (page, Ok(place)) => (page, place),
            (page, Err(place)) => {
                let (page, place) = self.room(page, place, key);
                let (first, things) = &mut self.pages[page];
                *first = key.min(*first);
                Rc::make_mut(things).insert(place, (key, new()));
                self.len += 1;
                (page, place)
            }
        };
        &mut own(&mut self.pages[page].1)[place].1
    }

    /// Inserts a value, replacing any previous one.
    pub fn insert(&mut self, key: K, thing: T) {
        match self.find(key) {
            (page, Ok(place)) => Rc::make_mut(&mut self.pages[page].1)[place].1 = thing,
            _ => {
                self.get_or(key, || thing);
            }
        }
    }

    /// Removes the entries for which `stays` is false; unaffected pages remain shared.
    pub fn retain(&mut self, stays: impl Fn(&K, &T) -> bool) {
        for (first, things) in &mut self.pages {
            if !things.iter().all(|(key, thing)| stays(key, thing)) {
                Rc::make_mut(things).retain(|(key, thing)| stays(key, thing));
                *first = things.first().map_or(*first, |(key, _)| *key);
            }
        }
        self.pages.retain(|(_, things)| !things.is_empty());
        self.len = self.pages.iter().map(|(_, things)| things.len()).sum();
    }

    /// The page and position for a new entry. A full page is split in half, unless the entry goes
    /// after its end: then it starts a new page.
    fn room(&mut self, page: usize, place: usize, key: K) -> (usize, usize) {
        let Some((_, things)) = self.pages.get_mut(page) else {
            self.pages.push((key, Rc::default()));
            return (0, 0);
        };
        if things.len() < PAGE {
            return (page, place);
        }
        if place == PAGE {
            // The full page remains shared.
            self.pages.insert(page + 1, (key, Rc::default()));
            return (page + 1, 0);
        }
        let half = PAGE / 2;
        let rest = Rc::make_mut(things).split_off(half);
        self.pages.insert(page + 1, (rest[0].0, Rc::new(rest)));
        match place > half {
            true => (page + 1, place - half),
            false => (page, place),
        }
    }

    /// The entries from `key` on, in order.
    pub fn since(&self, key: K) -> impl Iterator<Item = &(K, T)> {
        let (page, place) = self.find(key);
        let (Ok(place) | Err(place)) = place;
        let pages = self.pages.get(page..).unwrap_or_default();
        pages.iter().flat_map(|(_, things)| &**things).skip(place)
    }

    /// All entries, in order.
    pub fn iter(&self) -> impl Iterator<Item = &(K, T)> {
        self.pages.iter().flat_map(|(_, things)| &**things)
    }

    /// The first key of the middle page: approximately the median.
    pub fn middle(&self) -> Option<K> {
        Some(self.pages.get(self.pages.len() / 2)?.0)
    }

    /// Removes all entries with keys less than `key`.
    pub fn forget_before(&mut self, key: K) {
        let (page, place) = self.find(key);
        let (Ok(place) | Err(place)) = place;
        self.pages.drain(..page);
        if let Some((first, things)) = self.pages.first_mut() {
            let things = Rc::make_mut(things);
            things.drain(..place);
            match things.first() {
                Some((next, _)) => *first = *next,
                None => drop(self.pages.remove(0)),
            }
        }
        self.len = self.pages.iter().map(|(_, things)| things.len()).sum();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::mix;
    use std::collections::BTreeMap;

    #[test]
    fn it_holds_what_a_tree_holds_and_copies_keep_what_they_had() {
        let (mut pages, mut tree) = (PersistentMap::default(), BTreeMap::new());
        let mut kept = Vec::new();
        for step in 0..3000_u64 {
            // Mostly ascending keys, and some random ones.
            let key = if step % 3 == 0 {
                mix(step) % 4000
            } else {
                step + 1000
            };
            *pages.get_or(key, || 0) += step;
            *tree.entry(key).or_insert(0) += step;
            if step % 500 == 0 {
                kept.push((pages.clone(), tree.clone()));
            }
            if step % 1100 == 1099 {
                let middle = pages.middle().expect("not empty");
                pages.forget_before(middle + 3);
                tree = tree.split_off(&(middle + 3));
            }
            assert_eq!(pages.len(), tree.len());
        }
        kept.push((pages, tree));
        for (pages, tree) in kept {
            assert!(pages.iter().map(|(key, sum)| (key, sum)).eq(&tree));
            for key in 0..4100 {
                assert_eq!(pages.get(key), tree.get(&key));
            }
            let later = pages.since(2000).map(|(key, sum)| (key, sum));
            assert!(later.eq(tree.range(2000..)));
        }
    }

    #[test]
    fn a_copy_shares_what_did_not_change() {
        let mut pages = PersistentMap::default();
        (0..1024).for_each(|key| *pages.get_or(key, || 0) = key);
        let before = pages.clone();
        *pages.get_or(500, || 0) = 7;
        (1024..1034).for_each(|key| *pages.get_or(key, || 0) = key);
        let both = before.pages.iter().zip(&pages.pages);
        let shared = both.filter(|(one, other)| Rc::ptr_eq(&one.1, &other.1));
        assert_eq!((shared.count(), before.pages.len()), (15, 16));
    }
}
