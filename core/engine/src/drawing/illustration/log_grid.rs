//! A grid that shows the replicated logs of several servers, aligned by index.

use crate::model::protocol::NodeId;

/// The end of some servers' logs, which the stage shows as one grid beside the nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogGrid {
    /// The index of the first record in every row.
    pub first: u64,
    /// A row for each requested server, in the order of the request.
    pub rows: Vec<LogRow>,
    /// What the logs hold, in sentences for screen readers.
    pub description: Vec<String>,
}

impl LogGrid {
    /// A grid holds at most this many logs.
    pub const MAX_ROWS: usize = 16;
    /// A grid holds at most this many indexes, up to the end of its longest log.
    pub const MAX_COLUMNS: usize = 16;
}

/// The row of one server in a [`LogGrid`].
#[derive(Clone, Debug, PartialEq)]
pub struct LogRow {
    /// The server whose log the row shows.
    pub node: NodeId,
    /// The round that the server is in, such as its current term.
    pub round: u32,
    /// The index of the server's last entry, which may lie before the grid's first column.
    pub last_index: u64,
    /// The server's entries in the grid's columns.
    pub log: Log,
}

/// The visible part of one log.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Log {
    /// The record at each index shown, if any.
    pub records: Vec<Option<Record>>,
    /// The last index that a snapshot has replaced, or 0 without a snapshot.
    pub snapshot_index: u64,
    /// The leader's view of this log: the last index known to match, and the next index to send.
    pub known: Option<(u64, u64)>,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Record {
    /// The round in which the entry was created. Records of one round share a colour.
    pub round: u32,
    /// The entry's command, which is empty if it has none.
    pub name: String,
    /// Whether the entry is committed.
    pub committed: bool,
}
