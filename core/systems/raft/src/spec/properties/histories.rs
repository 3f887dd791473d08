//! Records every log that any server has had, as a prefix tree, for the property checkers.
//!
//! Each node of the tree is a log entry, and the path from the root to that node is a whole log.
//! Logs that are equal up to an entry share the path to that entry. A single [`EntryId`] therefore
//! stands for a log, and comparing two IDs compares two logs. Nothing is ever removed, so a checker
//! can still inspect a log that its server has since truncated.
//!
//! The checkers see every append and every truncation, which is more than any one server sees.

use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::model::protocol::{Label, NodeId};

/// An index into the tree's entries, which also stands for the log that ends at that entry. The ID
/// 0 is the empty log.
pub(super) type EntryId = u32;

/// A node of the tree: an entry that some server has had in its log.
#[derive(Clone, Copy, Debug)]
struct ObservedEntry {
    label: Label,
    parent: EntryId,
    /// A skip pointer to a distant ancestor, for logarithmic lookup.
    skip: EntryId,
    /// The head of the list of children, which `prev_sibling` links.
    last_child: EntryId,
    prev_sibling: EntryId,
}

/// The root: the empty log, and the fallback for unknown IDs.
const EMPTY: ObservedEntry = ObservedEntry {
    label: Label {
        view: 0,
        sequence: 0,
        digest: 0,
    },
    parent: 0,
    skip: 0,
    last_child: 0,
    prev_sibling: 0,
};

/// The tree of all logs so far, and where each server's current log ends.
#[derive(Clone, Debug)]
pub(super) struct Histories {
    entries: PersistentList<ObservedEntry>,
    /// The last entry of each server's log.
    ends: Vec<EntryId>,
    /// The first entry seen with each term and index.
    known: PersistentMap<(u32, u64), EntryId>,
}

impl Histories {
    pub(super) fn new(servers: u16) -> Self {
        Self {
            entries: [EMPTY].into_iter().collect(),
            ends: vec![0; servers.into()],
            known: PersistentMap::default(),
        }
    }

    fn entry(&self, id: EntryId) -> &ObservedEntry {
        self.entries.get(id as usize).unwrap_or(&EMPTY)
    }

    pub(super) fn label(&self, id: EntryId) -> Label {
        self.entry(id).label
    }

    fn index(&self, id: EntryId) -> u64 {
        self.label(id).sequence
    }

    /// Returns the last entry of a server's current log.
    pub(super) fn end(&self, server: NodeId) -> EntryId {
        self.ends.get(server.index()).copied().unwrap_or(0)
    }

    /// Returns the last entry at or below `index` in the log that ends at `id`.
    pub(super) fn upto(&self, mut id: EntryId, index: u64) -> EntryId {
        while self.index(id) > index {
            let entry = self.entry(id);
            let can_skip = self.index(entry.skip) >= index;
            id = if can_skip { entry.skip } else { entry.parent };
        }
        id
    }

    /// Records that a server appended an entry. If the entry is new, and a different entry with the
    /// same term and index exists, returns that earlier entry.
    pub(super) fn append(&mut self, server: NodeId, label: Label) -> Option<EntryId> {
        let parent = self.end(server);
        // Reuse the entry if some log has already continued in the same way.
        let mut id = self.entry(parent).last_child;
        while id != 0 && self.label(id) != label {
            id = self.entry(id).prev_sibling;
        }
        // ID 0 means that no child matched, so the entry is new.
        let conflict = match id {
            0 => {
                id = self.add(parent, label);
                let first = *self
                    .known
                    .get_or_insert_with((label.view, label.sequence), || id);
                Some(first).filter(|first| *first != id)
            }
            _ => None,
        };
        self.move_to(server, id);
        conflict
    }

    /// Adds an entry as a child of `before`, and returns its ID.
    fn add(&mut self, before: EntryId, label: Label) -> EntryId {
        let id = self.entries.len() as EntryId;
        let parent = self.entry(before);
        let skip = self.entry(parent.skip);
        // Merge two consecutive skips of equal length into one longer skip. This keeps `upto`
        // logarithmic.
        let equal_skips =
            self.index(before) - skip.label.sequence == skip.label.sequence - self.index(skip.skip);
        let entry = ObservedEntry {
            label,
            parent: before,
            skip: if equal_skips && before != 0 {
                skip.skip
            } else {
                before
            },
            last_child: 0,
            prev_sibling: parent.last_child,
        };
        self.entries.push(entry);
        if let Some(parent) = self.entries.get_mut(before as usize) {
            parent.last_child = id;
        }
        id
    }

    fn move_to(&mut self, server: NodeId, id: EntryId) {
        if let Some(end) = self.ends.get_mut(server.index()) {
            *end = id;
        }
    }

    /// Records that a server deleted its entries from index `from` on.
    pub(super) fn truncate(&mut self, server: NodeId, from: u64) {
        let id = self.upto(self.end(server), from.saturating_sub(1));
        self.move_to(server, id);
    }

    /// Records that a server installed a snapshot that ends at `label`.
    pub(super) fn install_snapshot(&mut self, server: NodeId, label: Label) {
        let own_prefix = self.upto(self.end(server), label.sequence);
        if self.label(own_prefix) == label {
            // The log matches the snapshot, so later entries are retained.
            return;
        }
        // Otherwise adopt the same prefix from another server's log, or start a new branch at the
        // root.
        let ends = self.ends.iter();
        let mut prefixes = ends.map(|end| self.upto(*end, label.sequence));
        let found = prefixes.find(|id| self.label(*id) == label);
        let id = found.unwrap_or_else(|| self.add(0, label));
        self.move_to(server, id);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn label(view: u32, sequence: u64, digest: u64) -> Label {
        Label {
            view,
            sequence,
            digest,
        }
    }

    #[test]
    fn equal_prefixes_share_a_path() {
        let one = NodeId(0);
        let two = NodeId(1);
        let mut logs = Histories::new(2);
        for index in 1..=200 {
            assert_eq!(logs.append(one, label(1, index, index)), None);
        }
        (1..=150).for_each(|index| assert_eq!(logs.append(two, label(1, index, index)), None));
        assert_eq!(logs.upto(logs.end(one), 150), logs.end(two));
        assert_eq!(logs.append(two, label(2, 151, 7)), None);
        assert_ne!(logs.upto(logs.end(one), 151), logs.end(two));
        logs.truncate(two, 151);
        // The same term and index with another digest violates Log Matching.
        let conflict = logs.append(two, label(1, 151, 9));
        assert_eq!(conflict, Some(logs.upto(logs.end(one), 151)));
    }

    #[test]
    fn a_snapshot_maps_to_its_log_prefix() {
        let mut logs = Histories::new(3);
        (1..=9).for_each(|index| assert_eq!(logs.append(NodeId(0), label(1, index, index)), None));
        logs.install_snapshot(NodeId(1), label(1, 5, 5));
        assert_eq!(logs.end(NodeId(1)), logs.upto(logs.end(NodeId(0)), 5));
        logs.install_snapshot(NodeId(0), label(1, 5, 5));
        assert_eq!(logs.label(logs.end(NodeId(0))).sequence, 9);
    }
}
