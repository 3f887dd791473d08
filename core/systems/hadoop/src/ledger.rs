//! The NameNode's edit log, with the epochs that fence a deposed NameNode [7, 31, 32].
//!
//! The NameNode, its standby and each JournalNode keep one on disk. A failover raises the epoch,
//! and a node that has seen the new epoch rejects edits from older ones.

use super::Msg;
use super::names::{Block, Course, File};
use quorumscope_engine::base::persistent_list::PersistentList;
use std::rc::Rc;

/// A change of names and block lists; where copies are is never written [7].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// A block has this place in a file.
    Place {
        /// The file.
        file: File,
        /// The place.
        place: u32,
        /// The how many-th try to write it.
        turn: u32,
        /// The block.
        block: Block,
    },
    /// A client's file is written.
    Close(Course),
    /// The words of a course are counted, and stand in these blocks.
    Finish(Course, Rc<[Block]>),
}

/// A change, and the epoch of the master that wrote it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The epoch.
    pub epoch: u32,
    /// The change.
    pub change: Change,
}

/// Changes in order, as a disk keeps them.
#[derive(Clone, Debug, Default)]
pub(super) struct Ledger {
    /// The highest epoch that was heard of.
    pub(super) epoch: u32,
    pub(super) log: PersistentList<Entry>,
    /// Whether the log is that of this epoch; else it needs the whole of it.
    follows: bool,
}

impl Ledger {
    /// The first master's, to which nobody wrote before.
    pub(super) fn first() -> Self {
        Self {
            epoch: 1,
            log: PersistentList::default(),
            follows: true,
        }
    }

    pub(super) fn written(&self) -> u32 {
        self.log.len() as u32
    }

    /// Writes a change of its own.
    pub(super) fn write(&mut self, change: Change) -> u32 {
        let epoch = self.epoch;
        self.log.push(Entry { epoch, change });
        self.written()
    }

    /// Whether a block got its place in this epoch, and not from an older master.
    pub(super) fn gave_out(&self, block: Block) -> bool {
        let of = |entry: &&Entry| matches!(entry.change, Change::Place { block: one, .. } if one == block);
        // Most are asked for right after they were given out.
        let latest = (0..self.log.len()).rev();
        let placed = latest.filter_map(|place| self.log.get(place)).find(of);
        placed.is_some_and(|entry| entry.epoch == self.epoch)
    }

    /// Takes changes from a master, unless it knows a newer one; the answer.
    pub(super) fn take(&mut self, epoch: u32, after: u32, entries: &[Entry]) -> Msg {
        self.hear_of(epoch);
        if epoch == self.epoch {
            if !self.follows && after == 0 {
                self.log = entries.iter().cloned().collect();
                self.follows = true;
            } else if self.follows {
                let known = self.written().checked_sub(after);
                let new = known.and_then(|known| entries.get(known as usize..));
                let new = new.unwrap_or_default().iter();
                new.for_each(|entry| self.log.push(entry.clone()));
            }
        }
        Msg::Edited {
            epoch: self.epoch,
            have: if self.follows { self.written() } else { 0 },
        }
    }

    /// Will take nothing from an epoch below this one, if it has not gone beyond it.
    pub(super) fn promise(&mut self, epoch: u32) -> Msg {
        if epoch <= self.epoch {
            let (epoch, have) = (self.epoch, self.written());
            return Msg::Edited { epoch, have };
        }
        self.hear_of(epoch);
        let log = self.log.iter().cloned().collect();
        let log = Rc::new(log);
        Msg::Promised { epoch, log }
    }

    fn hear_of(&mut self, epoch: u32) {
        if epoch > self.epoch {
            self.epoch = epoch;
            self.follows = false;
        }
    }

    /// A master of this epoch goes on from the newest of these logs.
    pub(super) fn lead(&mut self, epoch: u32, logs: &[Rc<Vec<Entry>>]) {
        let newest = |last: Option<&Entry>, len| (last.map_or(0, |last| last.epoch), len);
        for log in logs {
            if newest(log.last(), log.len()) > newest(self.log.last(), self.log.len()) {
                self.log = log.iter().cloned().collect();
            }
        }
        self.epoch = epoch;
        self.follows = true;
    }

    /// What a disk kept of it that lost its last writes.
    pub(super) fn without_last(&self, lost: u32) -> Self {
        let kept = self.log.len().saturating_sub(lost as usize);
        let mut without = self.clone();
        without.log.truncate(kept);
        without
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::model::protocol::NodeId;

    fn entries(epoch: u32, numbers: std::ops::Range<u32>) -> Vec<Entry> {
        let entry = |number| Entry {
            epoch,
            change: Change::Close((NodeId(9), number)),
        };
        numbers.map(entry).collect()
    }

    fn have(answer: &Msg) -> (u32, u32) {
        match answer {
            Msg::Edited { epoch, have } => (*epoch, *have),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn changes_are_taken_once_and_without_gaps() {
        let mut journal = Ledger::default();
        assert_eq!(have(&journal.take(1, 0, &entries(1, 0..3))), (1, 3));
        assert_eq!(have(&journal.take(1, 1, &entries(1, 1..5))), (1, 5));
        assert_eq!(have(&journal.take(1, 0, &entries(1, 0..2))), (1, 5));
        assert_eq!(have(&journal.take(1, 9, &entries(1, 9..10))), (1, 5));
        assert!(journal.log.iter().eq(&entries(1, 0..5)));
    }

    #[test]
    fn who_promised_takes_nothing_from_an_older_master() {
        let mut journal = Ledger::default();
        journal.take(1, 0, &entries(1, 0..3));
        assert!(matches!(journal.promise(2), Msg::Promised { log, .. } if log.len() == 3));
        assert_eq!(have(&journal.take(1, 3, &entries(1, 3..4))), (2, 0));
        assert!(matches!(journal.promise(2), Msg::Edited { epoch: 2, .. }));
        // The next one writes its whole log first, whatever stood there.
        assert_eq!(have(&journal.take(2, 3, &entries(2, 3..4))), (2, 0));
        assert_eq!(have(&journal.take(2, 0, &entries(2, 0..2))), (2, 2));
    }

    #[test]
    fn a_new_master_goes_on_from_the_newest_log() {
        let mut own = Ledger::first();
        own.write(Change::Close((NodeId(9), 0)));
        own.lead(3, &[Rc::new(entries(1, 0..4)), Rc::new(entries(2, 0..2))]);
        assert_eq!(own.epoch, 3);
        assert!(own.log.iter().eq(&entries(2, 0..2)));
    }
}
