//! Records a server's inputs and outputs, so that a running program can be cloned cheaply.
//!
//! The simulator clones nodes for snapshots and replays, but a JavaScript engine is too large to
//! copy each time. A program is deterministic, so its state follows from its inputs. A `Process` is
//! therefore only a position in a shared record of steps. If a new step needs the real state and
//! the pool has taken it away, the recorded inputs are run again.

use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

use crate::pool::Slot;
use crate::sandbox::Sandbox;
use crate::{Failure, Input, Now, Program, Step};

/// A running program, from one start to the next.
///
/// Clones share a record and differ only in their position, so repeating a recorded step runs no
/// code. A clone that gets a different input continues in a record of its own.
#[derive(Clone)]
pub struct Process {
    program: Program,
    record: Rc<RefCell<Record>>,
    position: usize,
    failed: bool,
}

#[derive(Default)]
struct Record {
    entries: Vec<Rc<Entry>>,
    /// The program's state after the last entry, unless the pool has taken it back.
    slot: Slot,
}

struct Entry {
    input: Input,
    now: Now,
    step: Rc<Step>,
}

impl Process {
    /// Creates a process that waits for [`Input::Start`].
    #[must_use]
    pub fn new(program: &Program) -> Self {
        Self {
            program: program.clone(),
            record: Rc::default(),
            position: 0,
            failed: false,
        }
    }

    /// Handles one input, with all its promise jobs. After a failure, steps are empty.
    pub fn step(&mut self, input: Input, now: Now) -> Rc<Step> {
        if self.failed {
            return Rc::default();
        }
        let recorded = self.record.borrow().entries.get(self.position).cloned();
        let step = match recorded {
            Some(entry) if entry.now == now && entry.input == input => Rc::clone(&entry.step),
            other => {
                // The input differs from the recorded one, so this clone needs a record of its own.
                if other.is_some() {
                    self.fork();
                }
                self.record.borrow_mut().append(&self.program, input, now)
            }
        };
        self.position += 1;
        self.failed = step.failure.is_some();
        step
    }

    fn fork(&mut self) {
        let entries = self.record.borrow().entries[..self.position].to_vec();
        self.record = Rc::new(RefCell::new(Record {
            entries,
            slot: Slot::default(),
        }));
    }
}

impl fmt::Debug for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Process after {} steps", self.position)
    }
}

impl Record {
    /// Runs a new step at the end of the record, and records it.
    fn append(&mut self, program: &Program, input: Input, now: Now) -> Rc<Step> {
        let step = Rc::new(match self.resume(program) {
            Ok(mut sandbox) => {
                let step = sandbox.step(&input, now);
                if step.failure.is_none() {
                    self.slot.put(sandbox);
                }
                step
            }
            Err(failure) => Step {
                failure: Some(failure),
                ..Step::default()
            },
        });
        self.entries.push(Rc::new(Entry {
            input,
            now,
            step: Rc::clone(&step),
        }));
        step
    }

    /// Returns a sandbox in the state after the last entry. If the pool has taken the sandbox back,
    /// all entries are run again.
    fn resume(&mut self, program: &Program) -> Result<Sandbox, Failure> {
        if let Some(sandbox) = self.slot.take() {
            return Ok(sandbox);
        }
        let mut sandbox = Sandbox::restore(program, &*program.image()?)?;
        for entry in &self.entries {
            if let Some(failure) = sandbox.step(&entry.input, entry.now).failure {
                return Err(failure);
            }
        }
        Ok(sandbox)
    }
}
