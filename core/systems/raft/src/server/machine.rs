//! The replicated state machine: a key-value map, and client sessions for deduplication [31].

use litemap::LiteMap;
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::{Op, Results};
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub(crate) struct StateMachine {
    values: LiteMap<u32, u64>,
    sessions: LiteMap<u32, (u32, u64)>,
}

impl StateMachine {
    /// The ID of the last write to `key`; 0 if there is none.
    pub(crate) fn read(&self, key: u32) -> u64 {
        self.values.get(&key).copied().unwrap_or(0)
    }

    /// Each written key, with the ID of its last write.
    pub(crate) fn values(&self) -> impl Iterator<Item = (u32, u64)> {
        self.values.iter().map(|(key, write)| (*key, *write))
    }

    /// The number of its keys and sessions.
    pub(crate) fn records(&self) -> u64 {
        (self.values.len() + self.sessions.len()) as u64
    }

    /// The stored result of `op`, if it is its client's last executed command.
    pub(crate) fn cached_result(&self, op: Op) -> Option<u64> {
        let (number, result) = *self.sessions.get(&op.session())?;
        (number == op.number).then_some(result)
    }

    /// Whether a command, or a later one of its client, was run.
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

    /// Executes `ops` unless one is a duplicate. Returns the executed commands and their results.
    pub(crate) fn execute_batch(&mut self, ops: &Rc<[Op]>, reexecute: bool) -> (Rc<[Op]>, Results) {
        if reexecute || ops.iter().all(|op| !self.has_executed(*op)) {
            let mut results = Results::new();
            ops.iter().for_each(|op| results.push(self.execute(*op)));
            return (Rc::clone(ops), results);
        }
        (Rc::new([]), Results::new())
    }
}
