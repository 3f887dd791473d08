//! The replicated state machine: a key-value map, and client sessions for deduplication [31].

use litemap::LiteMap;
use quorumscope_engine::check::consistency::name_of;
use quorumscope_engine::model::protocol::{NodeId, Op, Results};
use std::rc::Rc;

/// A state.
#[derive(Clone, Debug, Default)]
pub(crate) struct Machine {
    values: LiteMap<u32, u64>,
    clients: LiteMap<NodeId, (u32, u64)>,
}

impl Machine {
    /// The write that a key has its value from; 0 for none.
    pub(crate) fn read(&self, key: u32) -> u64 {
        self.values.get(&key).copied().unwrap_or(0)
    }

    /// Each key that was written, with the write that it has its value from.
    pub(crate) fn values(&self) -> impl Iterator<Item = (u32, u64)> {
        self.values.iter().map(|(key, write)| (*key, *write))
    }

    /// The answer to a command that was run, if it was the last of its client.
    pub(crate) fn answer(&self, op: Op) -> Option<u64> {
        let (number, result) = *self.clients.get(&op.client)?;
        (number == op.number).then_some(result)
    }

    /// Whether a command, or a later one of its client, was run.
    pub(crate) fn knows(&self, op: Op) -> bool {
        let last = self.clients.get(&op.client);
        last.is_some_and(|(number, _)| *number >= op.number)
    }

    /// Runs a command: its result.
    pub(crate) fn run(&mut self, op: Op) -> u64 {
        let result = match op.read {
            true => self.read(op.key),
            false => name_of(op.client, op.number),
        };
        if !op.read {
            self.values.insert(op.key, result);
        }
        self.clients.insert(op.client, (op.number, result));
        result
    }

    /// Runs those of these that were not run before: them, and their results.
    pub(crate) fn run_new(&mut self, ops: &Rc<[Op]>, again: bool) -> (Rc<[Op]>, Results) {
        if again || ops.iter().all(|op| !self.knows(*op)) {
            let mut results = Results::new();
            ops.iter().for_each(|op| results.push(self.run(*op)));
            return (Rc::clone(ops), results);
        }
        (Rc::new([]), Results::new())
    }
}
