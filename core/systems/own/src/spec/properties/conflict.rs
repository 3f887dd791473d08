//! Finds the earlier reply that conflicts with a reply that broke linearizability.
//!
//! The register only reports that no order of the operations exists. To explain why, this module
//! leaves out recent replies until an order exists again.

use super::register::{Access, Completion, Register, Rejection};
use crate::history::Operation;
use quorumscope_engine::base::persistent_list::PersistentList;

/// How many of the latest entries are searched. Each left-out reply multiplies the possible orders.
const WINDOW: usize = 32;

/// An event in the history of a register: an operation begins or ends.
#[derive(Clone)]
pub(super) enum Entry {
    Invoked(u64, Option<Access>),
    Completed(Operation, Completion),
}

impl Entry {
    fn apply(&self, register: &mut Register) -> Result<(), Rejection> {
        match self {
            Self::Invoked(id, update) => register.invoke(*id, *update),
            Self::Completed(operation, how) => register.complete(operation.id(), *how)?,
        }
        Ok(())
    }
}

/// Returns the operation whose reply conflicts with the last entry of `history`, which must have
/// become impossible with that entry.
///
/// Leaves out the earlier replies, the latest first, until an order explains the rest, and returns
/// the last reply left out. Returns `None` if the search finds no such order.
pub(super) fn conflicting(history: &PersistentList<Entry>) -> Option<&Operation> {
    let entries = Vec::from_iter(history.iter());
    let (failing_entry, before) = entries.split_last()?;
    let (older, recent) = before.split_at(before.len().saturating_sub(WINDOW));
    let mut register = Register::default();
    let mut candidates = Vec::new();
    // Replay the history, and save the register's state before each recent reply.
    older
        .iter()
        .try_for_each(|entry| entry.apply(&mut register))
        .ok()?;
    for (index, entry) in recent.iter().enumerate() {
        if let Entry::Completed(operation, _) = entry {
            candidates.push((operation, register.clone(), &recent[index..]));
        }
        entry.apply(&mut register).ok()?;
    }
    // From each saved state, apply only the later invocations and the failing entry.
    for (operation, mut register, later) in candidates.into_iter().rev() {
        let requests = later
            .iter()
            .filter(|entry| matches!(entry, Entry::Invoked(..)));
        match requests
            .chain([failing_entry])
            .try_for_each(|entry| entry.apply(&mut register))
        {
            Ok(()) => return Some(operation),
            Err(Rejection::TooManyStates) => return None,
            Err(Rejection::NotLinearizable) => {}
        }
    }
    None
}
