//! The key-value map of the service. As in all systems, a value is held as the identity of its write.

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

/// The written keys, in ascending order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Store(Vec<Entry>);

impl Store {
    /// The written keys.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        &self.0
    }

    /// The state of a key, if it was written.
    #[must_use]
    pub fn entry(&self, key: u32) -> Option<Entry> {
        Some(self.0[self.position(key).ok()?])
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
        match self.position(op.key) {
            Ok(index) => self.0[index] = entry,
            Err(index) => self.0.insert(index, entry),
        }
        entry.write
    }

    /// Extends a digest by all entries. An empty store leaves it as it is.
    #[must_use]
    pub fn digest(&self, start: u64) -> u64 {
        let words =
            (self.0.iter()).flat_map(|entry| [entry.key.into(), entry.write, entry.overwritten]);
        words.fold(start, |hash, word| mix(hash.rotate_left(7) ^ word))
    }

    fn position(&self, key: u32) -> Result<usize, usize> {
        self.0.binary_search_by_key(&key, |entry| entry.key)
    }
}
