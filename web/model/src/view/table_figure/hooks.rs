//! The code of the figures that show a table, which arrives after the first download.
//!
//! A figure calls its table through a pointer that the table's part installs, so that other figures do
//! not download the table. [`quorumscope_session::hooks`] explains the design.

use super::{AuditProof, BoundFigure, FailureModels, TableFigure};
use crate::ui::TableKind;
use quorumscope_session::hooks::IS_SPLIT;
use std::cell::Cell;

/// The code of each kind of table; each is `None` until its part has loaded.
type InstalledTables = [Option<&'static dyn TableFigure>; TableKind::ALL.len()];

/// The tables before any download. As a constant, the branch that is not taken links nothing.
const AT_START: InstalledTables = {
    let mut tables: InstalledTables = [None; TableKind::ALL.len()];
    if !IS_SPLIT {
        tables[TableKind::Failures as usize] = Some(&FailureModels);
        tables[TableKind::Bound as usize] = Some(&BoundFigure);
        tables[TableKind::Audit as usize] = Some(&AuditProof);
    }
    tables
};

thread_local! {
    static TABLES: Cell<InstalledTables> = const { Cell::new(AT_START) };
}

/// Lets a figure and its still show a table.
pub(crate) fn install(table: &'static dyn TableFigure) {
    let mut tables = TABLES.get();
    tables[table.kind() as usize] = Some(table);
    TABLES.set(tables);
}

/// The code of a figure's table, once it has loaded and can make its runs.
pub(crate) fn installed(kind: TableKind) -> Option<&'static dyn TableFigure> {
    TABLES.get()[kind as usize].filter(|table| table.is_ready())
}
