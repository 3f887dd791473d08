//! The key-value map of the service. As in all systems, a value is held as the identity of its write.

use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::Op;

/// The state of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The key.
    pub key: u32,
    /// Its last write.
    pub write: u64,
    /// The write before that one, or 0. Only a lie uses it.
    pub overwritten: u64,
}

/// The written keys.
///
/// A replica copies its store for every batch that it may have to undo, and for every checkpoint.
/// The copies share their unchanged pages, so their memory does not grow with the number of keys
/// times the number of batches.
#[derive(Clone, Debug, Default)]
pub struct Store(PersistentMap<u32, Entry>);

impl PartialEq for Store {
    fn eq(&self, other: &Self) -> bool {
        self.entries().eq(other.entries())
    }
}

impl Eq for Store {}

impl Store {
    /// The written keys, in ascending order.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.0.iter().map(|(_, entry)| entry)
    }

    /// The number of written keys.
    #[must_use]
    pub const fn key_count(&self) -> usize {
        self.0.len()
    }

    /// The state of a key, if it was written.
    #[must_use]
    pub fn entry(&self, key: u32) -> Option<Entry> {
        self.0.get(key).copied()
    }

    /// The last write to a key; 0 if there is none.
    #[must_use]
    pub fn read(&self, key: u32) -> u64 {
        self.entry(key).map_or(0, |entry| entry.write)
    }

    /// Executes a request, and returns the value that its key then has.
    pub fn execute(&mut self, op: Op) -> u64 {
        let overwritten = self.read(op.key);
        if op.read {
            return overwritten;
        }
        let entry = Entry {
            key: op.key,
            write: write_id(op.client, op.number),
            overwritten,
        };
        self.0.insert(op.key, entry);
        entry.write
    }

    /// Extends a digest by all entries. An empty store leaves it as it is.
    ///
    /// Each step depends on `start`, so no part of the work can be kept for the next write. A digest
    /// that could be updated would change the checkpoints in the traces of stored links.
    #[must_use]
    pub fn digest(&self, start: u64) -> u64 {
        let extend = |hash: u64, word: u64| mix(hash.rotate_left(7) ^ word);
        let mut hash = start;
        for entry in self.entries() {
            hash = extend(hash, entry.key.into());
            hash = extend(hash, entry.write);
            hash = extend(hash, entry.overwritten);
        }
        hash
    }
}
