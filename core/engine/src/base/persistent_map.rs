//! A sorted map whose clones share their memory, which makes snapshots cheap.
//!
//! The entries are kept in reference-counted pages, and a page is copied only when it changes. A
//! snapshot of a long run therefore costs little more than the changes since the previous snapshot.
//!
//! The map is tuned for keys that mostly ascend, such as sequence numbers, so a lookup tries the
//! end of the map before it searches.

use crate::base::copy_on_write::make_mut;
use std::rc::Rc;

/// The maximum number of entries in a page.
const PAGE: usize = 64;

/// A page of entries, sorted by key.
type MapPage<K, T> = Rc<Vec<(K, T)>>;

/// A sorted map stored in pages, each indexed by its first key.
#[derive(Clone, Debug)]
pub struct PersistentMap<K, T> {
    /// The pages in ascending order, each with its first key.
    pages: Vec<(K, MapPage<K, T>)>,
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
    /// Returns the number of entries.
    pub const fn len(&self) -> usize {
        self.len
    }

    /// Returns whether the map has no entries.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the index of the page that holds or would hold `key`, and the key's position in that
    /// page. As in a binary search, the position is `Err` if the key is absent.
    #[inline]
    fn find(&self, key: K) -> (usize, Result<usize, usize>) {
        // Fast path: most lookups are for the last key.
        if let [earlier_pages @ .., (_, entries)] = &self.pages[..]
            && let [earlier_entries @ .., (last_key, _)] = &entries[..]
            && *last_key == key
        {
            return (earlier_pages.len(), Ok(earlier_entries.len()));
        }
        self.search(key)
    }

    /// The slow path of [`Self::find`], which is kept out of line.
    #[inline(never)]
    fn search(&self, key: K) -> (usize, Result<usize, usize>) {
        let page = match self.pages.last() {
            // Most other lookups are for recent keys, on the last page.
            Some((first_key, _)) if *first_key <= key => self.pages.len() - 1,
            _ => {
                // A key that precedes all pages belongs at the start of the first page.
                self.pages
                    .partition_point(|(first_key, _)| *first_key <= key)
                    .max(1)
                    - 1
            }
        };
        let entries = self.pages.get(page).map_or(&[][..], |(_, entries)| entries);
        // Try the two positions at the end of the page before the binary search.
        let index = match entries {
            [.., (last_key, _)] if *last_key < key => Err(entries.len()),
            [.., (second_last_key, _), (last_key, _)]
                if *second_last_key < key && key < *last_key =>
            {
                Err(entries.len() - 1)
            }
            _ => entries.binary_search_by(|(entry_key, _)| entry_key.cmp(&key)),
        };
        (page, index)
    }

    /// Returns the value for `key`, if any.
    pub fn get(&self, key: K) -> Option<&T> {
        let (page, index) = self.find(key);
        let index = index.ok()?;
        Some(&self.pages[page].1[index].1)
    }

    /// Returns the value for `key`, after inserting the result of `new` if the key is absent.
    pub fn get_or_insert_with(&mut self, key: K, new: impl FnOnce() -> T) -> &mut T {
        let (page, index) = match self.find(key) {
            (page, Ok(index)) => (page, index),
            (page, Err(index)) => {
                let (page, index) = self.make_room(page, index, key);
                let (first_key, entries) = &mut self.pages[page];
                *first_key = key.min(*first_key);
                Rc::make_mut(entries).insert(index, (key, new()));
                self.len += 1;
                (page, index)
            }
        };
        &mut make_mut(&mut self.pages[page].1)[index].1
    }

    /// Inserts a value, replacing any previous one.
    pub fn insert(&mut self, key: K, value: T) {
        match self.find(key) {
            (page, Ok(index)) => Rc::make_mut(&mut self.pages[page].1)[index].1 = value,
            _ => {
                self.get_or_insert_with(key, || value);
            }
        }
    }

    /// Removes the entries for which `stays` is false; unaffected pages remain shared.
    pub fn retain(&mut self, stays: impl Fn(&K, &T) -> bool) {
        for (first_key, entries) in &mut self.pages {
            if !entries.iter().all(|(key, value)| stays(key, value)) {
                Rc::make_mut(entries).retain(|(key, value)| stays(key, value));
                *first_key = entries.first().map_or(*first_key, |(key, _)| *key);
            }
        }
        self.pages.retain(|(_, entries)| !entries.is_empty());
        self.len = self.pages.iter().map(|(_, entries)| entries.len()).sum();
    }

    /// Makes room for a new entry at this page and position, and returns where the entry now
    /// belongs.
    ///
    /// A full page is split in half, unless the entry goes after its end. In that case the entry
    /// starts a new page.
    fn make_room(&mut self, page: usize, index: usize, key: K) -> (usize, usize) {
        // Only an empty map has no such page.
        let Some((_, entries)) = self.pages.get_mut(page) else {
            self.pages.push((key, Rc::default()));
            return (0, 0);
        };
        if entries.len() < PAGE {
            return (page, index);
        }
        if index == PAGE {
            // The full page remains shared.
            self.pages.insert(page + 1, (key, Rc::default()));
            return (page + 1, 0);
        }
        let half = PAGE / 2;
        let upper_half = Rc::make_mut(entries).split_off(half);
        self.pages
            .insert(page + 1, (upper_half[0].0, Rc::new(upper_half)));
        if index > half {
            (page + 1, index - half)
        } else {
            (page, index)
        }
    }

    /// Returns the entries from `key` on, in order.
    pub fn since(&self, key: K) -> impl Iterator<Item = &(K, T)> {
        let (page, index) = self.find(key);
        let (Ok(index) | Err(index)) = index;
        let pages = self.pages.get(page..).unwrap_or_default();
        pages.iter().flat_map(|(_, entries)| &**entries).skip(index)
    }

    /// Returns all entries, in order.
    pub fn iter(&self) -> impl Iterator<Item = &(K, T)> {
        self.pages.iter().flat_map(|(_, entries)| &**entries)
    }

    /// Returns the first key of the middle page, which approximates the median key.
    pub fn middle(&self) -> Option<K> {
        Some(self.pages.get(self.pages.len() / 2)?.0)
    }

    /// Removes all entries with keys less than `key`.
    pub fn remove_before(&mut self, key: K) {
        let (page, index) = self.find(key);
        let (Ok(index) | Err(index)) = index;
        self.pages.drain(..page);
        // The page of `key` is now the first page. Trim that page, and remove it if nothing is
        // left.
        if let Some((first_key, entries)) = self.pages.first_mut() {
            let entries = Rc::make_mut(entries);
            entries.drain(..index);
            match entries.first() {
                Some((remaining_key, _)) => *first_key = *remaining_key,
                None => drop(self.pages.remove(0)),
            }
        }
        self.len = self.pages.iter().map(|(_, entries)| entries.len()).sum();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::mix;
    use std::collections::BTreeMap;

    #[test]
    fn matches_btree_map_and_clones_are_independent() {
        let mut pages = PersistentMap::default();
        let mut tree = BTreeMap::new();
        let mut kept = Vec::new();
        for step in 0..3000_u64 {
            // The keys mostly ascend, but every third key is random.
            let key = if step % 3 == 0 {
                mix(step) % 4000
            } else {
                step + 1000
            };
            *pages.get_or_insert_with(key, || 0) += step;
            *tree.entry(key).or_insert(0) += step;
            if step % 500 == 0 {
                kept.push((pages.clone(), tree.clone()));
            }
            if step % 1100 == 1099 {
                let middle = pages.middle().expect("not empty");
                pages.remove_before(middle + 3);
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
        (0..1024).for_each(|key| *pages.get_or_insert_with(key, || 0) = key);
        let before = pages.clone();
        *pages.get_or_insert_with(500, || 0) = 7;
        (1024..1034).for_each(|key| *pages.get_or_insert_with(key, || 0) = key);
        let both = before.pages.iter().zip(&pages.pages);
        let shared = both.filter(|(one, other)| Rc::ptr_eq(&one.1, &other.1));
        assert_eq!((shared.count(), before.pages.len()), (15, 16));
    }
}
