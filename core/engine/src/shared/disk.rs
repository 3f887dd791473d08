//! Simulated stable storage: a key-value map that can lose its latest writes in a restart.
//!
//! Each write is recorded in an undo log, so that a restart with a stale disk can roll the latest
//! writes back.

use crate::base::persistent_list::PersistentList;
use crate::model::protocol::DiskState;
use litemap::LiteMap;
use std::rc::Rc;

/// How many of the latest writes [`Disk::earlier`] looks at.
const RECENT: usize = 512;

/// A node's stored values by key.
#[derive(Clone, Debug)]
pub struct Disk<T> {
    /// The contents of the disk. The table is copied on write, so clones are cheap.
    pub table: Rc<LiteMap<u32, T>>,
    /// The undo log: the key and previous value of each write.
    undo_log: PersistentList<(u32, Option<T>)>,
    /// The total number of writes.
    pub written: u64,
}

impl<T: Clone> Default for Disk<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T: Clone> Disk<T> {
    /// Creates an empty disk.
    pub fn new() -> Self {
        Self {
            table: Rc::default(),
            undo_log: PersistentList::default(),
            written: 0,
        }
    }

    /// Returns the value stored under `key`, if any.
    pub fn get(&self, key: u32) -> Option<T> {
        self.table.get(&key).cloned()
    }

    /// Returns the values that recent writes to `key` replaced, newest first.
    pub fn earlier(&self, key: u32) -> impl Iterator<Item = T> {
        let recent = (0..self.undo_log.len()).rev().take(RECENT);
        let undo_log = recent.filter_map(|index| self.undo_log.get(index));
        undo_log.filter_map(move |(written_key, previous)| {
            previous.clone().filter(|_| *written_key == key)
        })
    }

    /// Writes a value, or deletes the key if given `None`.
    pub fn put(&mut self, key: u32, value: Option<T>) {
        let before = self.get(key);
        self.set(key, value);
        self.undo_log.push((key, before));
        self.written += 1;
    }

    fn set(&mut self, key: u32, value: Option<T>) {
        let table = Rc::make_mut(&mut self.table);
        match value {
            Some(value) => table.insert(key, value),
            None => table.remove(&key),
        };
    }

    /// Returns the disk after a restart that keeps the given state. If writes were lost, the number
    /// of the last surviving write is returned too.
    pub fn rebooted(&self, kept: DiskState) -> (Self, Option<u64>) {
        match kept {
            DiskState::Everything => (self.clone(), None),
            DiskState::AllBut(lost) => {
                let mut disk = self.clone();
                let undone = disk.undo(lost as usize);
                // The number is at least 1, whereas a lost disk reports 0.
                let last_surviving = disk.written.saturating_sub(undone).max(1);
                (disk, (undone > 0).then_some(last_surviving))
            }
            _ => (Self::new(), (self.written > 0).then_some(0)),
        }
    }

    /// Undoes up to `lost` of the latest writes, and returns how many it undid.
    fn undo(&mut self, lost: usize) -> u64 {
        let first_undone = self.undo_log.len().saturating_sub(lost);
        let undone: Vec<_> = self.undo_log.since(first_undone).cloned().collect();
        self.undo_log.truncate(first_undone);
        let count = undone.len() as u64;
        for (key, previous) in undone.into_iter().rev() {
            self.set(key, previous);
        }
        count
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disk_loses_its_last_writes_or_all_of_them() {
        let mut disk = Disk::new();
        for (key, value) in [(1, 'a'), (2, 'b'), (1, 'c')] {
            disk.put(key, Some(value));
        }
        let (found, lost) = disk.rebooted(DiskState::AllBut(2));
        assert_eq!(
            (found.get(1), found.get(2), lost),
            (Some('a'), None, Some(1))
        );
        let (found, lost) = disk.rebooted(DiskState::Nothing);
        assert_eq!((found.get(1), lost), (None, Some(0)));
        assert_eq!(disk.rebooted(DiskState::Everything).1, None);
        assert_eq!(Disk::<char>::new().rebooted(DiskState::Nothing).1, None);
    }
}
