//! Log charts: replicated logs side by side, aligned by index.

use super::Head;
use crate::drawing::illustration::{Log, Record};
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
    /// The logs, each with its header.
    pub rows: Vec<(Head, Log)>,
}

impl Logs {
    /// Describes a record.
    pub(super) fn describe(&self, record: Option<&Record>) -> String {
        let Some(record) = record else {
            return String::new();
        };
        let mut text = format!("{} {}", t(self.of.1), record.round);
        if !record.name.is_empty() {
            text = format!("{text}: {}", record.name);
        }
        if record.committed {
            text
        } else {
            format!("{text}, {}", t!("not committed"))
        }
    }

    /// Describes the cell at a row and column.
    pub(super) fn read(&self, row: usize, column: usize) -> Option<String> {
        let (head, log) = self.rows.get(row)?;
        let log_index = self.first + column as u64;
        let record = log.records.get(column)?.as_ref();
        let content = match record {
            // Not a system: the snapshot that has replaced a part of the log.
            None if log_index <= log.snapshot_index => t!("snapshot").into(),
            None => t!("nothing").into(),
            record_present => self.describe(record_present),
        };
        Some(format!(
            "{}, {} {log_index}: {content}",
            head.name,
            t(self.of.0)
        ))
    }
}
