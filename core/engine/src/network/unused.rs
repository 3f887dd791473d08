//! The set of active network faults that have not affected a message yet.

/// Indices of script actions, ascending. It is usually empty, so that a removal is one comparison.
#[derive(Clone, Debug, Default)]
pub(crate) struct Unused(Vec<u32>);

impl Unused {
    pub(super) fn add(&mut self, order: u32) {
        if let Err(place) = self.0.binary_search(&order) {
            self.0.insert(place, order);
        }
    }

    /// Returns whether the action was in the set.
    #[inline]
    pub(crate) fn remove(&mut self, order: u32) -> bool {
        let place = self.0.binary_search(&order);
        place.map(|place| self.0.remove(place)).is_ok()
    }

    pub(crate) fn all(&self) -> &[u32] {
        &self.0
    }
}
