//! Logs side by side: what stands at each place of each.

use super::Head;
use crate::t;

/// Logs over the same places.
#[derive(Clone, Debug, PartialEq)]
pub struct Logs {
    /// What a place is called, and what says how its record looks: one of each.
    pub of: (&'static str, &'static str),
    /// The first place that is shown.
    pub first: u64,
    /// How many are shown.
    pub count: usize,
    /// The logs.
    pub rows: Vec<(Head, Log)>,
}

/// One log.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Log {
    /// What stands at each place that is shown.
    pub records: Vec<Option<Record>>,
    /// The last place that another one knows it to have, and the next one that it will be sent.
    pub known: Option<(u64, u64)>,
}

/// What stands at a place.
#[derive(Clone, Debug, PartialEq)]
pub struct Record {
    /// The round that it is from; records of one round look alike.
    pub round: u32,
    /// What it is called.
    pub name: String,
    /// Whether it can no longer change.
    pub firm: bool,
}

impl Logs {
    /// A record in words.
    pub(super) fn told(&self, record: Option<&Record>) -> String {
        let Some(record) = record else {
            return String::new();
        };
        let (of, round, name) = (self.of.1, record.round, &record.name);
        match record.firm {
            true => format!("{} {round}: {name}", t(of)),
            false => t!("{of} {round}: {name}, not committed", of, round, name),
        }
    }

    /// What stands at a place of a row, in words.
    pub(super) fn read(&self, row: usize, column: usize) -> Option<String> {
        let (head, log) = self.rows.get(row)?;
        let place = self.first + column as u64;
        let record = log.records.get(column)?.as_ref();
        let is = match record {
            None => t!("nothing").into(),
            some => self.told(some),
        };
        Some(format!("{}, {} {place}: {is}", head.name, t(self.of.0)))
    }
}
