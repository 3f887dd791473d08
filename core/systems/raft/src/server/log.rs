//! A server's replicated log: its entries, each with its term [10-11].
//!
//! An entry knows a digest of all entries up to it, so observers see at a glance whether two logs
//! are the same up to there. Servers compare indexes and terms only, as the paper has it.

use super::members::Members;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::check::consistency::name_of;
use quorumscope_engine::model::protocol::{Label, Op};
use quorumscope_engine::shared::chain::Chain;
use std::rc::Rc;

/// One entry.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The term of the leader that made it.
    pub term: u32,
    /// The digest of the log up to it.
    pub digest: u64,
    /// What is to be done; nothing for an entry that only marks a term.
    pub ops: Rc<[Op]>,
    /// Who takes part from here on, if that changes [38].
    pub members: Option<Rc<Members>>,
}

/// Entries by index, from 1 on; those up to the last snapshot are gone [25].
#[derive(Clone, Debug)]
pub(crate) struct Log {
    entries: Chain<Entry>,
    /// The index up to which entries were dropped.
    base: u64,
}

impl Log {
    pub(crate) const fn new() -> Self {
        Self {
            entries: Chain::new(),
            base: 0,
        }
    }

    /// A log that goes on after an entry of which only term and digest are known.
    pub(crate) fn after(index: u64, (term, digest): (u32, u64)) -> Self {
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
            base: index,
        }
    }

    /// The index of the last entry; 0 where there is none.
    pub(crate) fn last(&self) -> u64 {
        self.entries.len()
    }

    /// The index up to which entries were dropped.
    pub(crate) const fn base(&self) -> u64 {
        self.base
    }

    /// The last term of the log; 0 where it is empty.
    pub(crate) fn last_term(&self) -> u32 {
        self.entries.last().map_or(0, |entry| entry.term)
    }

    pub(crate) fn get(&self, index: u64) -> Option<&Entry> {
        self.entries.get(index).filter(|_| index > self.base)
    }

    /// The term of an entry that is there, or of the last one that was dropped; 0 before the first.
    pub(crate) fn term(&self, index: u64) -> Option<u32> {
        match index {
            0 => Some(0),
            index if index < self.base => None,
            index => self.entries.get(index).map(|entry| entry.term),
        }
    }

    /// The digest of the log up to an index.
    pub(crate) fn digest(&self, index: u64) -> u64 {
        self.entries.get(index).map_or(0, |entry| entry.digest)
    }

    /// Term, index and digest of an entry, as observers know it.
    pub(crate) fn label(&self, index: u64) -> Label {
        Label {
            view: self.term(index).unwrap_or(0),
            sequence: index,
            digest: self.digest(index),
        }
    }

    /// Adds an entry.
    pub(crate) fn push(&mut self, term: u32, ops: Rc<[Op]>, members: Option<Rc<Members>>) {
        let before = self.entries.last().map_or(0, |entry| entry.digest);
        let of_members = members.as_ref().map_or(0, |members| members.digest());
        let mut digest = mix(before ^ mix(u64::from(term) ^ of_members));
        for op in ops.iter() {
            digest = mix(digest ^ name_of(op.client, op.number));
        }
        self.entries.push(Entry {
            term,
            // 0 stands for no value at all.
            digest: digest.max(1),
            ops,
            members,
        });
    }

    /// Takes an entry over from a leader's log, at the next index.
    pub(crate) fn take(&mut self, from: &Sent, index: u64) {
        let theirs = from.0.upto(index);
        let same = from
            .0
            .upto(index - 1)
            .last()
            .map_or(0, |entry| entry.digest);
        if self.digest(index - 1) == same {
            // What is equal up to here is there once.
            self.entries = theirs.clone();
        } else if let Some(entry) = theirs.last() {
            self.push(entry.term, Rc::clone(&entry.ops), entry.members.clone());
        }
    }

    /// Deletes all entries after an index.
    pub(crate) fn truncate(&mut self, last: u64) {
        self.entries = self.entries.upto(last).clone();
    }

    /// Drops all entries up to an index.
    pub(crate) fn compact(&mut self, upto: u64) {
        self.base = upto;
    }

    /// The index of the first entry of the term that the entry at `index` has.
    pub(crate) fn first_of_term(&self, index: u64) -> u64 {
        let term = self.term(index).unwrap_or(0);
        let before = self
            .entries
            .upto(index)
            .last_before(|entry| entry.term >= term);
        before.max(self.base) + 1
    }

    /// The index of the last entry of this term; none if there is no such entry.
    pub(crate) fn last_of_term(&self, term: u32) -> Option<u64> {
        let last = self.entries.last_before(|entry| entry.term > term);
        (last > 0 && self.term(last) == Some(term)).then_some(last)
    }

    /// The log up to an index, to be sent.
    pub(crate) fn upto(&self, last: u64) -> Sent {
        Sent(self.entries.upto(last).clone())
    }
}

/// A log as messages carry it: they say from which index on it is theirs.
#[derive(Clone, Debug)]
pub struct Sent(Chain<Entry>);

impl Sent {
    /// No log at all.
    pub(crate) const fn empty() -> Self {
        Self(Chain::new())
    }

    /// The index of its last entry.
    #[must_use]
    pub fn last(&self) -> u64 {
        self.0.len()
    }

    /// An entry of it.
    #[must_use]
    pub fn get(&self, index: u64) -> Option<&Entry> {
        self.0.get(index)
    }

    /// The same log without what came after an index, and with such entries in its place: what a
    /// liar makes of it.
    #[must_use]
    pub(crate) fn forged(&self, upto: u64, term: u32, ops: Rc<[Op]>) -> Self {
        let mut log = Log {
            entries: self.0.upto(upto).clone(),
            base: 0,
        };
        log.push(term, ops, None);
        Self(log.entries)
    }

    /// The same log up to an index.
    #[must_use]
    pub(crate) fn cut(&self, upto: u64) -> Self {
        Self(self.0.upto(upto).clone())
    }
}
