//! Finds the reply after which no order of a register's operations could explain the last reply.

use super::register::{Access, Completion, Register, Rejection};
use crate::history::Operation;
use quorumscope_engine::base::persistent_list::PersistentList;

/// How many of the latest entries are searched. Each left-out reply multiplies the possible orders.
const WINDOW: usize = 32;

/// What a register has been told.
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

/// Takes a history that became impossible with its last entry, and leaves out the replies before
/// that, the latest first, until an order explains the rest. Returns the last one left out.
pub(super) fn conflicting(history: &PersistentList<Entry>) -> Option<&Operation> {
    let entries = Vec::from_iter(history.iter());
    let (last, before) = entries.split_last()?;
    let (old, recent) = before.split_at(before.len().saturating_sub(WINDOW));
    let mut register = Register::default();
    let mut candidates = Vec::new();
    old.iter().try_for_each(|it| it.apply(&mut register)).ok()?;
    for (index, entry) in recent.iter().enumerate() {
        if let Entry::Completed(operation, _) = entry {
            candidates.push((operation, register.clone(), &recent[index..]));
        }
        entry.apply(&mut register).ok()?;
    }
    for (operation, mut register, later) in candidates.into_iter().rev() {
        let requests = later.iter().filter(|it| matches!(it, Entry::Invoked(..)));
        match requests
            .chain([last])
            .try_for_each(|it| it.apply(&mut register))
        {
            Ok(()) => return Some(operation),
            Err(Rejection::TooManyStates) => return None,
            Err(Rejection::NotLinearizable) => {}
        }
    }
    None
}
