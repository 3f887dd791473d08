//! Stores a server's copy of the replicated log [10-11].
//!
//! Entries are numbered from 1, and each records the term in which a leader created it. The entries
//! form a `Chain` whose prefixes can be shared, so a message can refer to the sender's log
//! ([`SharedLog`]) without copying any entries.
//!
//! Each entry also carries a digest of the log up to that entry, so that observers can compare
//! prefixes in constant time. Servers compare only indexes and terms, as in the paper.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use super::members::Configuration;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::{Label, Op};
use quorumscope_engine::shared::chain::Chain;
use std::rc::Rc;

/// An entry of the log.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub term: u32,
    /// The digest of the log up to and including this entry.
    pub digest: u64,
    /// The commands; empty for a no-op or configuration entry.
    pub ops: Rc<[Op]>,
    /// The new configuration, in a configuration entry [38].
    pub members: Option<Rc<Configuration>>,
}

/// A server's log. Entries are indexed from 1, and those up to the last snapshot can no longer be
/// read [25].
#[derive(Clone, Debug)]
pub(crate) struct Log {
    entries: Chain<Entry>,
    /// The last compacted index.
    snapshot_index: u64,
}

impl Log {
    pub(crate) const fn new() -> Self {
        Self {
            entries: Chain::new(),
            snapshot_index: 0,
        }
    }

    /// Returns an empty log that follows a snapshot with this last index, term and digest.
    pub(crate) fn after_snapshot(index: u64, term: u32, digest: u64) -> Self {
        let entry = Entry {
            term,
            digest,
            ops: Rc::new([]),
            members: None,
        };
        let entries = match index {
            0 => Chain::new(),
            _ => Chain::from(index, entry),
        };
        Self {
            entries,
            snapshot_index: index,
        }
    }

    /// Returns the index of the last entry, or 0 if there is none.
    pub(crate) fn last_index(&self) -> u64 {
        self.entries.len()
    }

    /// Returns the last compacted index.
    pub(crate) const fn snapshot_index(&self) -> u64 {
        self.snapshot_index
    }

    /// Returns the term of the last entry, or 0 if there is none.
    pub(crate) fn last_term(&self) -> u32 {
        self.entries.last().map_or(0, |entry| entry.term)
    }

    /// Returns the entry at `index`, unless it is compacted or beyond the end of the log.
    pub(crate) fn get(&self, index: u64) -> Option<&Entry> {
        self.entries
            .get(index)
            .filter(|_| index > self.snapshot_index)
    }

    /// Returns the term of a stored entry or of the last compacted entry, and `None` for any other
    /// entry. Index 0 has term 0.
    pub(crate) fn term(&self, index: u64) -> Option<u32> {
        match index {
            0 => Some(0),
            index if index < self.snapshot_index => None,
            index => self.entries.get(index).map(|entry| entry.term),
        }
    }

    /// Returns the digest of the log up to `index`, or 0 if there is no such entry.
    pub(crate) fn digest(&self, index: u64) -> u64 {
        self.entries.get(index).map_or(0, |entry| entry.digest)
    }

    /// Returns the term, index and digest of an entry, for traces and checkers.
    pub(crate) fn label(&self, index: u64) -> Label {
        Label {
            view: self.term(index).unwrap_or(0),
            sequence: index,
            digest: self.digest(index),
        }
    }

    /// Appends an entry, whose digest is computed from its contents and the previous entry's
    /// digest.
    pub(crate) fn push(&mut self, term: u32, ops: Rc<[Op]>, members: Option<Rc<Configuration>>) {
        let previous_digest = self.entries.last().map_or(0, |entry| entry.digest);
        let members_digest = members.as_ref().map_or(0, |members| members.digest());
        let mut digest = mix(previous_digest ^ mix(u64::from(term) ^ members_digest));
        for op in ops.iter() {
            digest = mix(digest ^ write_id(op.client, op.number));
        }
        self.entries.push(Entry {
            term,
            // Digest 0 is reserved for "no value".
            digest: digest.max(1),
            ops,
            members,
        });
    }

    /// Appends the leader's entry at `index`, which must be the next index.
    pub(crate) fn copy_entry(&mut self, from: &SharedLog, index: u64) {
        let leader_prefix = from.0.upto(index);
        let prev_digest = from
            .0
            .upto(index - 1)
            .last()
            .map_or(0, |entry| entry.digest);
        if self.digest(index - 1) == prev_digest {
            // Identical prefixes share memory.
            self.entries = leader_prefix.clone();
        } else if let Some(entry) = leader_prefix.last() {
            self.push(entry.term, Rc::clone(&entry.ops), entry.members.clone());
        }
    }

    /// Deletes all entries after an index.
    pub(crate) fn truncate(&mut self, last: u64) {
        self.entries = self.entries.upto(last).clone();
    }

    /// Marks all entries up to `upto` as compacted, so that `get` no longer returns them.
    pub(crate) fn compact(&mut self, upto: u64) {
        self.snapshot_index = upto;
    }

    /// Returns the first stored index that has the same term as the entry at `index`.
    pub(crate) fn first_of_term(&self, index: u64) -> u64 {
        let term = self.term(index).unwrap_or(0);
        let before = self
            .entries
            .upto(index)
            .last_before(|entry| entry.term >= term);
        before.max(self.snapshot_index) + 1
    }

    /// Returns the index of the last entry of this term, or `None` if there is no such entry.
    pub(crate) fn last_of_term(&self, term: u32) -> Option<u64> {
        let last = self.entries.last_before(|entry| entry.term > term);
        (last > 0 && self.term(last) == Some(term)).then_some(last)
    }

    /// Returns the log up to `last`, in the form that a message carries.
    pub(crate) fn upto(&self, last: u64) -> SharedLog {
        SharedLog(self.entries.upto(last).clone())
    }
}

/// A log prefix that a message shares with its sender. Only the entries after `prevLogIndex` count
/// as transmitted.
#[derive(Clone, Debug)]
pub struct SharedLog(Chain<Entry>);

impl SharedLog {
    pub(crate) const fn empty() -> Self {
        Self(Chain::new())
    }

    /// Returns the index of the last entry.
    #[must_use]
    pub fn last_index(&self) -> u64 {
        self.0.len()
    }

    /// Returns the entry at `index`, if there is one.
    #[must_use]
    pub fn get(&self, index: u64) -> Option<&Entry> {
        self.0.get(index)
    }

    /// Returns the prefix up to `upto`, followed by one forged entry.
    #[must_use]
    pub(crate) fn forged(&self, upto: u64, term: u32, ops: Rc<[Op]>) -> Self {
        let mut log = Log {
            entries: self.0.upto(upto).clone(),
            snapshot_index: 0,
        };
        log.push(term, ops, None);
        Self(log.entries)
    }

    /// Returns the prefix up to `upto`.
    #[must_use]
    pub(crate) fn prefix(&self, upto: u64) -> Self {
        Self(self.0.upto(upto).clone())
    }
}
