//! Implements the state machine that Raft replicates: a key-value map with client sessions [31].
//!
//! A client that retries can get the same command into the log twice. The machine therefore keeps a
//! *session* for each client, with the number and result of its last command, and executes no
//! command a second time.
//!
//! A write stores its own ID as the value, so the result of a read shows which write it has seen.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use litemap::LiteMap;
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::{Op, Results};
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub(crate) struct StateMachine {
    /// The ID of the last write to each key.
    values: LiteMap<u32, u64>,
    /// The number and result of each session's last executed command.
    sessions: LiteMap<u32, (u32, u64)>,
}

impl StateMachine {
    /// Returns the ID of the last write to `key`, or 0 if there is none.
    pub(crate) fn read(&self, key: u32) -> u64 {
        self.values.get(&key).copied().unwrap_or(0)
    }

    /// Returns each written key, with the ID of its last write.
    pub(crate) fn values(&self) -> impl Iterator<Item = (u32, u64)> {
        self.values.iter().map(|(key, write)| (*key, *write))
    }

    /// Returns the number of keys and sessions, which determines the size of a snapshot.
    pub(crate) fn records(&self) -> u64 {
        (self.values.len() + self.sessions.len()) as u64
    }

    /// Returns the stored result of `op`, if `op` is its client's last executed command.
    pub(crate) fn cached_result(&self, op: Op) -> Option<u64> {
        let (number, result) = *self.sessions.get(&op.session())?;
        (number == op.number).then_some(result)
    }

    /// Returns whether this command, or a later command of the same client, has been executed.
    pub(crate) fn has_executed(&self, op: Op) -> bool {
        let last = self.sessions.get(&op.session());
        last.is_some_and(|(number, _)| *number >= op.number)
    }

    /// Executes a command and returns its result.
    pub(crate) fn execute(&mut self, op: Op) -> u64 {
        let result = if op.read {
            self.read(op.key)
        } else {
            write_id(op.client, op.number)
        };
        if !op.read {
            self.values.insert(op.key, result);
        }
        self.sessions.insert(op.session(), (op.number, result));
        result
    }

    /// Executes `ops`, or nothing if any of them is a duplicate. Returns the executed commands and
    /// their results.
    ///
    /// `reexecute` turns off the check for duplicates, for a deliberate bug.
    pub(crate) fn execute_batch(&mut self, ops: &Rc<[Op]>, reexecute: bool) -> (Rc<[Op]>, Results) {
        if reexecute || ops.iter().all(|op| !self.has_executed(*op)) {
            let mut results = Results::new();
            ops.iter().for_each(|op| results.push(self.execute(*op)));
            return (Rc::clone(ops), results);
        }
        (Rc::new([]), Results::new())
    }
}
