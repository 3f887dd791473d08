//! The entries of an edge cache, with least-recently-used (LRU) eviction [3].
//!
//! Each use stamps an entry with the next value of a counter. A second map orders the keys by that
//! stamp, so its first key is the one to evict.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

use super::Object;
use litemap::LiteMap;
use quorumscope_engine::shared::table::SortedMap;

/// A cache entry.
#[derive(Clone, Copy, Debug)]
pub(super) struct Entry {
    pub(super) object: Object,
    /// The time at which the entry's fetch was sent, by the edge cache's local clock [2].
    pub(super) fetched_at: i64,
    pub(super) expires_at: i64,
    /// The value of `use_counter` when the entry was last used.
    last_used: u64,
}

/// Cache entries by key.
#[derive(Clone, Debug)]
pub(super) struct LruCache {
    by_key: LiteMap<u32, Entry>,
    /// Keys in LRU order; maintained only if the capacity is limited.
    by_use: SortedMap<u64, u32>,
    capacity: Option<usize>,
    use_counter: u64,
}

impl LruCache {
    pub(super) const fn new(capacity: Option<usize>) -> Self {
        Self {
            by_key: LiteMap::new(),
            by_use: SortedMap::new(),
            capacity,
            use_counter: 0,
        }
    }

    pub(super) fn len(&self) -> usize {
        self.by_key.len()
    }

    pub(super) fn get(&self, key: u32) -> Option<&Entry> {
        self.by_key.get(&key)
    }

    pub(super) fn get_mut(&mut self, key: u32) -> Option<&mut Entry> {
        self.by_key.get_mut(&key)
    }

    /// Returns all entries in key order.
    pub(super) fn iter(&self) -> impl Iterator<Item = (u32, &Entry)> {
        self.by_key.iter().map(|(key, entry)| (*key, entry))
    }

    /// Marks an entry as the most recently used.
    pub(super) fn touch(&mut self, key: u32) {
        if self.capacity.is_none() {
            return;
        }
        if let Some(entry) = self.by_key.get_mut(&key) {
            self.use_counter += 1;
            self.by_use.remove(entry.last_used);
            entry.last_used = self.use_counter;
            self.by_use.insert(self.use_counter, key);
        }
    }

    /// Inserts or replaces an entry, evicting the least recently used one if the cache is full.
    pub(super) fn insert(&mut self, key: u32, object: Object, fetched_at: i64, expires_at: i64) {
        let is_full = self.capacity.is_some_and(|capacity| self.len() >= capacity);
        if is_full && self.get(key).is_none() {
            let oldest_stamp = self.by_use.first();
            if let Some(evicted_key) =
                oldest_stamp.and_then(|oldest_stamp| self.by_use.get(oldest_stamp).copied())
            {
                self.remove(evicted_key);
            }
        }
        // A replaced entry keeps its stamp for now, so that `touch` can remove the stamp from
        // `by_use`.
        let last_used = self.get(key).map_or(0, |entry| entry.last_used);
        let entry = Entry {
            object,
            fetched_at,
            expires_at,
            last_used,
        };
        self.by_key.insert(key, entry);
        self.touch(key);
        debug_assert!(
            self.capacity.is_none_or(|capacity| self.len() <= capacity),
            "the cache stays within its capacity"
        );
        debug_assert!(
            self.capacity.is_none() || self.by_use.len() == self.len(),
            "every entry is in the LRU order once"
        );
    }

    pub(super) fn remove(&mut self, key: u32) {
        if let Some(entry) = self.by_key.remove(&key) {
            self.by_use.remove(entry.last_used);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::base::rng::mix;

    #[test]
    fn evicts_the_least_recently_used_entry() {
        let mut cache = LruCache::new(Some(20));
        // The reference model: a list of keys, most recently used last.
        let mut list: Vec<u32> = Vec::new();
        for step in 0..20_000_u64 {
            let key = (mix(step) % 50) as u32;
            assert_eq!(cache.get(key).is_some(), list.contains(&key));
            match cache.get(key) {
                Some(_) if mix(step) >> 60 == 0 => {
                    cache.remove(key);
                    list.retain(|known| *known != key);
                    continue;
                }
                Some(_) => cache.touch(key),
                None => cache.insert(key, Object::default(), 0, 0),
            }
            list.retain(|known| *known != key);
            list.push(key);
            if list.len() > 20 {
                list.remove(0);
            }
            assert_eq!(cache.len(), list.len());
        }
    }
}
