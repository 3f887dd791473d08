//! Keeps the last results of a pure function that is too slow to call in every frame.

/// Enough for three stages and a chart, each at two sizes.
const CAPACITY: usize = 8;

/// Arguments with their results, the oldest first.
pub(super) struct Recent<K, V>(Vec<(K, V)>);

impl<K: PartialEq, V: Clone> Recent<K, V> {
    pub(super) const EMPTY: Self = Self(Vec::new());

    /// The result for `key`, which is computed unless it is kept.
    pub(super) fn get_or(&mut self, key: K, compute: impl FnOnce(&K) -> V) -> V {
        if let Some((_, value)) = self.0.iter().find(|it| it.0 == key) {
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
