//! The NameNode's edit log, with the epochs that fence a deposed NameNode [7, 31, 32].
//!
//! The NameNode, its standby and each JournalNode keep one on disk. A failover raises the epoch,
//! and a node that has seen the new epoch rejects edits from older ones.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::Msg;
use super::names::{Block, File, OperationId};
use quorumscope_engine::base::persistent_list::PersistentList;
use std::rc::Rc;

/// An edit of the namespace. Replica locations are never logged [7].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// A block is allocated in a file.
    AddBlock {
        /// The file that gains a block.
        file: File,
        /// The block's index in the file.
        block_index: u32,
        /// The number of the write attempt.
        attempt: u32,
        /// The ID of the new block.
        block: Block,
    },
    /// A client's file is closed.
    Close(OperationId),
    /// A job has finished, with its output in these blocks.
    Finish(OperationId, Rc<[Block]>),
}

/// An edit and the epoch of the NameNode that wrote it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The epoch in which the edit was written.
    pub epoch: u32,
    /// The change to the namespace.
    pub change: Change,
}

/// The durable edit log.
#[derive(Clone, Debug, Default)]
pub(super) struct EditLog {
    /// The highest epoch seen.
    pub(super) epoch: u32,
    pub(super) log: PersistentList<Entry>,
    /// Whether the log is in sync with this epoch's writer; otherwise it needs a full copy.
    synced: bool,
}

impl EditLog {
    /// Returns the empty log of the first epoch.
    pub(super) fn first() -> Self {
        Self {
            epoch: 1,
            log: PersistentList::default(),
            synced: true,
        }
    }

    pub(super) fn entry_count(&self) -> u32 {
        self.log.len() as u32
    }

    /// Appends an edit in the current epoch, and returns the new length.
    pub(super) fn append(&mut self, change: Change) -> u32 {
        let epoch = self.epoch;
        self.log.push(Entry { epoch, change });
        self.entry_count()
    }

    /// Returns whether a block was allocated in the current epoch.
    pub(super) fn allocated_in_epoch(&self, block: Block) -> bool {
        let is_allocation = |entry: &&Entry| matches!(entry.change, Change::AddBlock { block: id, .. } if id == block);
        // Search from the end, because most lookups are for recent blocks.
        let newest_first = (0..self.log.len()).rev();
        let allocation = newest_first
            .filter_map(|index| self.log.get(index))
            .find(is_allocation);
        allocation.is_some_and(|entry| entry.epoch == self.epoch)
    }

    /// Appends edits unless their epoch is stale, and returns the acknowledgement. `after` is the
    /// number of edits that precede `entries` in the writer's log.
    pub(super) fn on_edits(&mut self, epoch: u32, after: u32, entries: &[Entry]) -> Msg {
        self.observe_epoch(epoch);
        if epoch == self.epoch {
            // In a new epoch, the writer's complete log replaces this log. After that, edits
            // already stored are skipped, and edits that would leave a gap are ignored.
            if !self.synced && after == 0 {
                self.log = entries.iter().cloned().collect();
                self.synced = true;
            } else if self.synced {
                let overlap = self.entry_count().checked_sub(after);
                let unseen = overlap.and_then(|overlap| entries.get(overlap as usize..));
                let unseen = unseen.unwrap_or_default().iter();
                unseen.for_each(|entry| self.log.push(entry.clone()));
            }
        }
        Msg::EditAck {
            epoch: self.epoch,
            have: if self.synced { self.entry_count() } else { 0 },
        }
    }

    /// Handles a newEpoch request. If the epoch is new, the reply carries this log and promises to
    /// reject older epochs. Otherwise the reply reports the highest epoch seen.
    pub(super) fn on_new_epoch(&mut self, epoch: u32) -> Msg {
        if epoch <= self.epoch {
            let epoch = self.epoch;
            let have = self.entry_count();
            return Msg::EditAck { epoch, have };
        }
        self.observe_epoch(epoch);
        let log = self.log.iter().cloned().collect();
        let log = Rc::new(log);
        Msg::NewEpochReply { epoch, log }
    }

    fn observe_epoch(&mut self, epoch: u32) {
        if epoch > self.epoch {
            self.epoch = epoch;
            self.synced = false;
        }
    }

    /// Starts an epoch from the most up-to-date of this log and `logs`. Logs are compared by the
    /// epoch of their last entry, and then by length.
    pub(super) fn recover(&mut self, epoch: u32, logs: &[Rc<Vec<Entry>>]) {
        let recency = |last: Option<&Entry>, len| (last.map_or(0, |last| last.epoch), len);
        for log in logs {
            if recency(log.last(), log.len()) > recency(self.log.last(), self.log.len()) {
                self.log = log.iter().cloned().collect();
            }
        }
        self.epoch = epoch;
        self.synced = true;
    }

    /// Returns the log without its last `lost` entries, as on a stale disk.
    pub(super) fn without_last(&self, lost: u32) -> Self {
        let kept = self.log.len().saturating_sub(lost as usize);
        let mut truncated = self.clone();
        truncated.log.truncate(kept);
        truncated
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

    fn acked(response: &Msg) -> (u32, u32) {
        match response {
            Msg::EditAck { epoch, have } => (*epoch, *have),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn edits_are_appended_once_and_without_gaps() {
        let mut journal = EditLog::default();
        assert_eq!(acked(&journal.on_edits(1, 0, &entries(1, 0..3))), (1, 3));
        assert_eq!(acked(&journal.on_edits(1, 1, &entries(1, 1..5))), (1, 5));
        assert_eq!(acked(&journal.on_edits(1, 0, &entries(1, 0..2))), (1, 5));
        assert_eq!(acked(&journal.on_edits(1, 9, &entries(1, 9..10))), (1, 5));
        assert!(journal.log.iter().eq(&entries(1, 0..5)));
    }

    #[test]
    fn a_promise_fences_older_epochs() {
        let mut journal = EditLog::default();
        journal.on_edits(1, 0, &entries(1, 0..3));
        assert!(
            matches!(journal.on_new_epoch(2), Msg::NewEpochReply { log, .. } if log.len() == 3)
        );
        assert_eq!(acked(&journal.on_edits(1, 3, &entries(1, 3..4))), (2, 0));
        assert!(matches!(
            journal.on_new_epoch(2),
            Msg::EditAck { epoch: 2, .. }
        ));
        // A new epoch's NameNode first replaces the whole log.
        assert_eq!(acked(&journal.on_edits(2, 3, &entries(2, 3..4))), (2, 0));
        assert_eq!(acked(&journal.on_edits(2, 0, &entries(2, 0..2))), (2, 2));
    }

    #[test]
    fn a_new_namenode_recovers_the_newest_log() {
        let mut edit_log = EditLog::first();
        edit_log.append(Change::Close((NodeId(9), 0)));
        edit_log.recover(3, &[Rc::new(entries(1, 0..4)), Rc::new(entries(2, 0..2))]);
        assert_eq!(edit_log.epoch, 3);
        assert!(edit_log.log.iter().eq(&entries(2, 0..2)));
    }
}
