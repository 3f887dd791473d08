//! A small cache for the results of a pure function that is too slow to call in every frame. When
//! the cache is full, the oldest result is dropped.

/// The number of results kept, which is enough for three stages and a chart, each at two sizes.
const CAPACITY: usize = 8;

/// Arguments with their results, the oldest first.
pub(super) struct Recent<K, V>(Vec<(K, V)>);

impl<K: PartialEq, V: Clone> Recent<K, V> {
    pub(super) const EMPTY: Self = Self(Vec::new());

    /// Returns the cached result for `key`, or else calls `compute` and caches its result.
    pub(super) fn get_or(&mut self, key: K, compute: impl FnOnce(&K) -> V) -> V {
        if let Some((_, value)) = self.0.iter().find(|entry| entry.0 == key) {
            return value.clone();
        }
        if self.0.len() == CAPACITY {
            self.0.remove(0);
        }
        let value = compute(&key);
        self.0.push((key, value.clone()));
        value
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_computed_once_until_others_displace_it() {
        let mut recent = Recent::EMPTY;
        for key in 0..=CAPACITY {
            assert_eq!(recent.get_or(key, |_| "first"), "first");
        }
        assert_eq!(
            [1, 0].map(|key| recent.get_or(key, |_| "again")),
            ["first", "again"]
        );
    }
}
