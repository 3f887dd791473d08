//! A prefix tree of every log that a server has had, for the property checkers.
//!
//! Two logs that are equal up to an entry share the path to it. Checkers see more than any server:
//! every append and every truncation.

use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::model::protocol::{Label, NodeId};

/// An entry in the tree, by its number there; 0 is the empty log.
pub(super) type Place = u32;

/// An entry of some log.
#[derive(Clone, Copy, Debug)]
struct Entry {
    label: Label,
    before: Place,
    /// One far before it, by which any other is found in few leaps.
    far: Place,
    /// The last one that was written after it, and the one that was written after the same one earlier.
    next: Place,
    other: Place,
}

/// The empty log, which stands for whatever is not there.
const EMPTY: Entry = Entry {
    label: Label {
        view: 0,
        sequence: 0,
        digest: 0,
    },
    before: 0,
    far: 0,
    next: 0,
    other: 0,
};

/// The logs of all servers.
#[derive(Clone, Debug)]
pub(super) struct Histories {
    entries: PersistentList<Entry>,
    /// Where the log of each server ends.
    ends: Vec<Place>,
    /// The first entry with each term and index.
    known: PersistentMap<(u32, u64), Place>,
}

impl Histories {
    pub(super) fn new(servers: u16) -> Self {
        Self {
            entries: [EMPTY].into_iter().collect(),
            ends: vec![0; servers.into()],
            known: PersistentMap::default(),
        }
    }

    fn entry(&self, place: Place) -> &Entry {
        self.entries.get(place as usize).unwrap_or(&EMPTY)
    }

    pub(super) fn label(&self, place: Place) -> Label {
        self.entry(place).label
    }

    fn index(&self, place: Place) -> u64 {
        self.label(place).sequence
    }

    /// Where the log of a server ends.
    pub(super) fn end(&self, server: NodeId) -> Place {
        self.ends.get(server.index()).copied().unwrap_or(0)
    }

    /// The entry of an index in the log that ends here, or the last one before it.
    pub(super) fn upto(&self, mut place: Place, index: u64) -> Place {
        while self.index(place) > index {
            let entry = self.entry(place);
            let far = self.index(entry.far) >= index;
            place = if far { entry.far } else { entry.before };
        }
        place
    }

    /// A server has written an entry; the other one with its term and index, if that is in another log.
    pub(super) fn write(&mut self, server: NodeId, label: Label) -> Option<Place> {
        let before = self.end(server);
        let mut place = self.entry(before).next;
        while place != 0 && self.label(place) != label {
            place = self.entry(place).other;
        }
        let clash = match place {
            0 => {
                place = self.add(before, label);
                let first = *self.known.get_or((label.view, label.sequence), || place);
                Some(first).filter(|first| *first != place)
            }
            _ => None,
        };
        self.move_to(server, place);
        clash
    }

    fn add(&mut self, before: Place, label: Label) -> Place {
        let place = self.entries.len() as Place;
        let parent = self.entry(before);
        let far = self.entry(parent.far);
        let even =
            self.index(before) - far.label.sequence == far.label.sequence - self.index(far.far);
        let entry = Entry {
            label,
            before,
            far: if even && before != 0 { far.far } else { before },
            next: 0,
            other: parent.next,
        };
        self.entries.push(entry);
        if let Some(parent) = self.entries.get_mut(before as usize) {
            parent.next = place;
        }
        place
    }

    fn move_to(&mut self, server: NodeId, place: Place) {
        if let Some(end) = self.ends.get_mut(server.index()) {
            *end = place;
        }
    }

    /// A server has deleted its entries from an index on.
    pub(super) fn erase(&mut self, server: NodeId, from: u64) {
        let place = self.upto(self.end(server), from.saturating_sub(1));
        self.move_to(server, place);
    }

    /// A server has taken over a state: its log goes on after the last entry in it.
    pub(super) fn take_over(&mut self, server: NodeId, label: Label) {
        let own = self.upto(self.end(server), label.sequence);
        if self.label(own) == label {
            // What comes after it stands.
            return;
        }
        let ends = self.ends.iter();
        let mut at = ends.map(|end| self.upto(*end, label.sequence));
        let found = at.find(|place| self.label(*place) == label);
        let place = found.unwrap_or_else(|| self.add(0, label));
        self.move_to(server, place);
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
    fn equal_logs_meet_and_others_part() {
        let (one, two) = (NodeId(0), NodeId(1));
        let mut logs = Histories::new(2);
        for index in 1..=200 {
            assert_eq!(logs.write(one, label(1, index, index)), None);
        }
        (1..=150).for_each(|index| assert_eq!(logs.write(two, label(1, index, index)), None));
        assert_eq!(logs.upto(logs.end(one), 150), logs.end(two));
        assert_eq!(logs.write(two, label(2, 151, 7)), None);
        assert_ne!(logs.upto(logs.end(one), 151), logs.end(two));
        logs.erase(two, 151);
        // The same term and index after another beginning: no leader makes two such entries.
        let clash = logs.write(two, label(1, 151, 9));
        assert_eq!(clash, Some(logs.upto(logs.end(one), 151)));
    }

    #[test]
    fn a_state_is_found_in_the_log_that_it_is_made_of() {
        let mut logs = Histories::new(3);
        (1..=9).for_each(|index| assert_eq!(logs.write(NodeId(0), label(1, index, index)), None));
        logs.take_over(NodeId(1), label(1, 5, 5));
        assert_eq!(logs.end(NodeId(1)), logs.upto(logs.end(NodeId(0)), 5));
        logs.take_over(NodeId(0), label(1, 5, 5));
        assert_eq!(logs.label(logs.end(NodeId(0))).sequence, 9);
    }
}
