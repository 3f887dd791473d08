//! Log charts: replicated logs side by side, aligned by index.

use super::Head;
use crate::t;

/// Logs over a common range of indices.
#[derive(Clone, Debug, PartialEq)]
pub struct Logs {
    /// The singular nouns for an index and for a record's round.
    pub of: (&'static str, &'static str),
    /// The first index shown.
    pub first: u64,
    /// How many indices are shown.
    pub count: usize,
    /// The logs.
    pub rows: Vec<(Head, Log)>,
}

/// One log.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Log {
    /// The record at each index shown, if any.
    pub records: Vec<Option<Record>>,
    /// The leader's view of this log: the last index known to match, and the next index to send.
    pub known: Option<(u64, u64)>,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Record {
    /// The round in which it was created; records of one round share a style.
    pub round: u32,
    /// Its label.
    pub name: String,
    /// Whether it is committed.
    pub committed: bool,
}

impl Logs {
    /// Describes a record.
    pub(super) fn describe(&self, record: Option<&Record>) -> String {
        let Some(record) = record else {
            return String::new();
        };
        let (of, round, name) = (self.of.1, record.round, &record.name);
        match record.committed {
            true => format!("{} {round}: {name}", t(of)),
            false => t!("{of} {round}: {name}, not committed", of, round, name),
        }
    }

    /// Describes the cell at a row and column.
    pub(super) fn read(&self, row: usize, column: usize) -> Option<String> {
        let (head, log) = self.rows.get(row)?;
        let place = self.first + column as u64;
        let record = log.records.get(column)?.as_ref();
        let is = match record {
            None => t!("nothing").into(),
            some => self.describe(some),
        };
        Some(format!("{}, {} {place}: {is}", head.name, t(self.of.0)))
    }
}
