//! The key-value map of the replicated service.
//!
//! As in all systems, the map holds no real data. A value is represented by the ID of the write
//! that stored it.

use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::Op;

/// The state of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The key.
    pub key: u32,
    /// The ID of the last write to the key.
    pub write: u64,
    /// The ID of the write before the last, or 0 if there was none. Only a lying server uses this
    /// field.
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
    /// Returns the entries of the written keys, in ascending order of key.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.0.iter().map(|(_, entry)| entry)
    }

    /// Returns the number of written keys.
    #[must_use]
    pub const fn key_count(&self) -> usize {
        self.0.len()
    }

    /// Returns the state of a key, if the key has been written.
    #[must_use]
    pub fn entry(&self, key: u32) -> Option<Entry> {
        self.0.get(key).copied()
    }

    /// Returns the ID of the last write to a key, or 0 if there is none.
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

    /// Returns the digest `start`, extended by all entries. An empty store returns `start` itself.
    ///
    /// Each step depends on `start`, so no part of the work can be kept for the next write.
    /// Switching to a digest that can be updated would change the checkpoints in the traces of
    /// stored links.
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
