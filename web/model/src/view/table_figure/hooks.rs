//! Registers the code of the figures that show a table, which arrives after the first download.
//!
//! A figure calls its table through a pointer that the table's download part installs, so that
//! other figures do not download the table. [`quorumscope_session::hooks`] explains the design.

use super::{AuditProof, BoundFigure, FailureModels, TableFigure};
use crate::ui::TableKind;
use quorumscope_session::hooks::IS_SPLIT;
use std::cell::Cell;

/// The code of each kind of table. An entry is `None` until its download part has loaded.
type InstalledTables = [Option<&'static dyn TableFigure>; TableKind::ALL.len()];

/// The tables that are available before any download. Because this is a constant, a split build
/// does not link the tables' code here.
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

/// Registers the code of a table, so that a figure and its still can show that table.
pub(crate) fn install(table: &'static dyn TableFigure) {
    let mut tables = TABLES.get();
    tables[table.kind() as usize] = Some(table);
    TABLES.set(tables);
}

/// Returns the code of a table, once it has loaded and can execute its runs.
pub(crate) fn installed(kind: TableKind) -> Option<&'static dyn TableFigure> {
    TABLES.get()[kind as usize].filter(|table| table.is_ready())
}
