//! A machine's cores and its first-come, first-served queue [1].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::{Service, Timer};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Out, Resource};
use std::collections::VecDeque;

/// A machine's running and waiting tasks.
#[derive(Clone, Debug)]
pub(super) struct Cores<T> {
    pub(super) waiting: VecDeque<T>,
    /// The task on each core.
    pub(super) running: Vec<Option<T>>,
    busy: usize,
}

impl<T: Copy> Cores<T> {
    pub(super) fn new(cores: u16) -> Self {
        Self {
            waiting: VecDeque::new(),
            running: vec![None; cores.into()],
            busy: 0,
        }
    }

    pub(super) const fn has_free_core(&self) -> bool {
        self.busy < self.running.len()
    }

    /// Returns the number of busy cores.
    pub(super) const fn busy(&self) -> usize {
        self.busy
    }

    /// Starts a task on a free core, which must exist.
    pub(super) fn start(&mut self, task: T, span: Span, out: &mut Out<Service>) {
        let core = self.running.iter().position(Option::is_none);
        debug_assert!(core.is_some(), "a task starts only on a free core");
        if let Some(core) = core {
            self.running[core] = Some(task);
            self.busy += 1;
            out.work(Timer::Work(core as u16), span, Resource::Core);
        }
    }

    /// Frees a core, and returns its finished task.
    pub(super) fn finish(&mut self, timer: Timer) -> Option<T> {
        let Timer::Work(core) = timer else {
            return None;
        };
        let task = self.running.get_mut(usize::from(core))?.take();
        self.busy -= usize::from(task.is_some());
        task
    }

    /// Returns the running tasks.
    pub(super) fn running(&self) -> impl Iterator<Item = &T> {
        self.running.iter().flatten()
    }

    /// Returns the running tasks, followed by the queued tasks.
    pub(super) fn tasks(&self) -> impl Iterator<Item = &T> {
        self.running().chain(&self.waiting)
    }
}
