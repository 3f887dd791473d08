//! How a system's transcripts are laid out for readers: tables with a row for each log, and a
//! column for each signer.

use crate::audit::{Audit, Statement};
use crate::drawing::stage::Text;
use crate::world::World;

/// The tables of a system that has the audit.
#[derive(Clone, Copy, Debug)]
pub struct LogFormat {
    /// The table of a statement. Tables are shown in this order, and those whose first two numbers
    /// are equal give a value the same colour.
    pub topic: fn(&Statement) -> [u64; 3],
    /// The heading of a statement's table.
    pub heading: fn(&Audit<'_>, &Statement) -> String,
    /// What a statement says, as the stage names it, and its rank among conflicting values.
    pub value: fn(&dyn World, &Audit<'_>, &Statement) -> (u64, Text),
    /// The position in the log that a quorum of such statements settles, if it settles one.
    pub settles: fn(&Statement) -> Option<u64>,
}

impl LogFormat {
    /// A table for each view, sequence number and kind, with the auditor's names.
    pub const PLAIN: Self = Self {
        topic: |it| [it.view.into(), it.sequence, it.kind.into()],
        heading: |audit, it| crate::t(audit.kind(it).title).into(),
        value: |_, audit, it| (it.value, audit.value_name(it).unwrap_or_default().into()),
        settles: |_| None,
    };
}
