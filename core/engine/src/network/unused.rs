//! Tracks the faults that have not yet affected a message or a node.
//!
//! A fault is added when it begins and removed on its first effect, so that reports can point out
//! faults that made no difference.

/// The indices of script actions, in ascending order. The set is usually empty, so a removal
/// usually costs one comparison.
#[derive(Clone, Debug, Default)]
pub(crate) struct Unused(Vec<u32>);

impl Unused {
    pub(super) fn add(&mut self, action: u32) {
        if let Err(index) = self.0.binary_search(&action) {
            self.0.insert(index, action);
        }
    }

    /// Marks an action as having had an effect, and returns whether it was in the set.
    #[inline]
    pub(crate) fn remove(&mut self, action: u32) -> bool {
        let index = self.0.binary_search(&action);
        index.map(|index| self.0.remove(index)).is_ok()
    }

    pub(crate) fn all(&self) -> &[u32] {
        &self.0
    }
}
