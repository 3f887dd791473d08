//! How the audit's transcripts are laid out for readers.
//!
//! Statements are grouped into tables, each with a row for every log and a column for every signer.

use crate::audit::{Audit, Statement};
use crate::drawing::stage::Text;
use crate::world::World;

/// The layout of the tables, for a system that offers the audit.
#[derive(Clone, Copy, Debug)]
pub struct LogFormat {
    /// Returns the key of the table to which a statement belongs. Tables are sorted by key, and
    /// tables whose first two numbers are equal show a value in the same colour.
    pub topic: fn(&Statement) -> [u64; 3],
    /// Returns the heading of a statement's table.
    pub heading: fn(&Audit<'_>, &Statement) -> String,
    /// Returns the rank of a statement's value among conflicting values, and the value's name on
    /// the stage.
    pub value: fn(&dyn World, &Audit<'_>, &Statement) -> (u64, Text),
    /// Returns the log position that a quorum of such statements settles, if any.
    pub settles: fn(&Statement) -> Option<u64>,
}

impl LogFormat {
    /// The default layout, with a table for each view, sequence number and kind, and the auditor's
    /// names.
    pub const PLAIN: Self = Self {
        topic: |statement| {
            [
                statement.view.into(),
                statement.sequence,
                statement.kind.into(),
            ]
        },
        heading: |audit, statement| crate::t(audit.kind(statement).title).into(),
        value: |_, audit, statement| {
            (
                statement.value,
                audit.value_name(statement).unwrap_or_default().into(),
            )
        },
        settles: |_| None,
    };
}
