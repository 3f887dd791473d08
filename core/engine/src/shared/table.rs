//! A sorted map for short-lived entries whose keys mostly arrive in ascending order.

/// A map that is stored in a sorted vector.
///
/// Removing an entry leaves a tombstone rather than shifting the vector. The tombstones are cleared
/// once they dominate it.
#[derive(Debug)]
pub struct SortedMap<K, T> {
    rows: Vec<(K, Option<T>)>,
    /// The index of the first live entry, or the end if there is none.
    first: usize,
    len: usize,
}

/// Clones the live entries, and leaves the tombstones behind.
impl<K: Clone, T: Clone> Clone for SortedMap<K, T> {
    fn clone(&self) -> Self {
        let mut rows = Vec::with_capacity(self.len);
        let live = self.rows.iter().filter(|row| row.1.is_some());
        rows.extend(live.cloned());
        Self {
            rows,
            first: 0,
            len: self.len,
        }
    }
}

impl<K: Ord + Copy, T> Default for SortedMap<K, T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: Ord + Copy, T> SortedMap<K, T> {
    /// Creates an empty map.
    pub const fn new() -> Self {
        Self {
            rows: Vec::new(),
            first: 0,
            len: 0,
        }
    }

    /// Returns the number of live entries.
    pub const fn len(&self) -> usize {
        self.len
    }

    /// Returns whether the map has no entries.
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the index of `key`, or else the index at which to insert it.
    fn find(&self, key: K) -> Result<usize, usize> {
        self.rows.binary_search_by(|row| row.0.cmp(&key))
    }

    /// Returns the value for `key`, if any.
    pub fn get(&self, key: K) -> Option<&T> {
        self.rows[self.find(key).ok()?].1.as_ref()
    }

    /// Returns a mutable reference to the value for `key`, if any.
    pub fn get_mut(&mut self, key: K) -> Option<&mut T> {
        let at = self.find(key).ok()?;
        self.rows[at].1.as_mut()
    }

    /// Inserts a value, replacing any previous one.
    pub fn insert(&mut self, key: K, value: T) {
        let index = self.find(key).unwrap_or_else(|index| {
            self.rows.insert(index, (key, None));
            index
        });
        self.first = self.first.min(index);
        self.len += usize::from(self.rows[index].1.is_none());
        self.rows[index].1 = Some(value);
    }

    /// Removes and returns a value.
    pub fn remove(&mut self, key: K) -> Option<T> {
        let index = self.find(key).ok()?;
        let removed = self.rows[index].1.take()?;
        self.len -= 1;
        while self.rows.get(self.first).is_some_and(|row| row.1.is_none()) {
            self.first += 1;
        }
        // Compact the vector once the tombstones outnumber the live entries by more than 32.
        if self.rows.len() > 2 * self.len + 32 {
            self.rows.retain(|row| row.1.is_some());
            self.first = 0;
        }
        Some(removed)
    }

    /// Returns the lowest key, if any.
    pub fn first(&self) -> Option<K> {
        Some(self.rows.get(self.first)?.0)
    }

    /// Iterates over the entries in key order.
    pub fn iter(&self) -> impl Iterator<Item = (K, &T)> {
        let rows = self.rows.iter();
        rows.filter_map(|(key, value)| Some((*key, value.as_ref()?)))
    }

    /// Iterates over the values in key order.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.iter().map(|(_, value)| value)
    }

    /// Iterates over the entries in key order, with mutable values.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (K, &mut T)> {
        let rows = self.rows.iter_mut();
        rows.filter_map(|(key, value)| Some((*key, value.as_mut()?)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::mix;
    use std::collections::BTreeMap;

    #[test]
    fn matches_btree_map_under_random_operations() {
        let mut table = SortedMap::new();
        let mut map = BTreeMap::new();
        for step in 0..20_000_u64 {
            let bits = mix(step);
            // Keys rise with time, and some arrive late.
            let key = step / 4 + bits % 64;
            if bits >> 32 & 1 == 0 {
                table.insert(key, step);
                map.insert(key, step);
            } else {
                assert_eq!(table.remove(key), map.remove(&key));
            }
            assert_eq!(table.get(key), map.get(&key));
            assert_eq!(table.first(), map.keys().next().copied());
            assert_eq!((table.len(), table.is_empty()), (map.len(), map.is_empty()));
        }
        assert!(table.values().eq(map.values()));
        assert!(table.clone().iter().eq(table.iter()));
        assert!(table.rows.len() <= 2 * table.len() + 32);
    }
}
