//! Implements undo and redo.
//!
//! Each change replaces the session's branch, and the old branch goes on the undo stack. The stack
//! has a memory limit. The oldest branches are forgotten, and a large branch is kept only as its
//! scenario, to be replayed when it is needed.

use super::branch::Branch;
use super::{MAX_GHOST_BYTES, Session};

#[derive(Clone, Copy)]
enum Direction {
    Undo,
    Redo,
}

impl Session {
    /// Switches to a new branch, and keeps the present one for undo.
    pub(super) fn push_branch(&mut self, new_branch: Branch) {
        self.version += 1;
        let now = self.now();
        let mut previous = self.swap_branch(new_branch);
        previous.resume_at = now;
        self.depth += 1;
        self.undo.push(previous);
        self.redo.clear();
        self.trim_undo();
    }

    /// Forgets the oldest branches beyond the memory limit. The last change can always be undone.
    fn trim_undo(&mut self) {
        let mut bytes = 0;
        let mut kept_count = 0;
        for branch in self.undo.iter().rev() {
            bytes += branch.bytes();
            if kept_count > 0 && bytes > MAX_GHOST_BYTES {
                break;
            }
            kept_count += 1;
        }
        self.undo.drain(..self.undo.len() - kept_count);
    }

    /// Installs `branch` and returns the previous branch. If the previous branch is large, it is
    /// reset to its start to save memory, since it can be replayed.
    fn swap_branch(&mut self, branch: Branch) -> Branch {
        let mut previous = std::mem::replace(&mut self.branch, branch);
        previous.shrink();
        if previous.bytes() <= MAX_GHOST_BYTES {
            return previous;
        }
        let scenario = previous.world.borrow().scenario().clone();
        let mut reopened = Branch::open(&scenario, self.budget);
        reopened.unrelated = previous.unrelated;
        reopened
    }

    /// Undoes the last change, and seeks to the time at which it was made.
    pub fn undo(&mut self) {
        if self.switch_branch(Direction::Undo) {
            self.seek(self.branch.resume_at);
        }
    }

    /// Redoes the change, and seeks to the time at which it was undone.
    pub fn redo(&mut self) {
        if self.switch_branch(Direction::Redo) {
            self.seek(self.branch.resume_at);
        }
    }

    /// Switches between the runs with and without the last change, at the same instant.
    pub fn flip(&mut self) {
        let now = self.now();
        let direction = if self.redo.is_empty() {
            Direction::Undo
        } else {
            Direction::Redo
        };
        if self.switch_branch(direction) {
            self.seek(now);
        }
    }

    /// Switches to the branch before or after the last change. Returns false if there is no such
    /// branch.
    fn switch_branch(&mut self, direction: Direction) -> bool {
        let now = self.now();
        let changed_at = self.branch.resume_at;
        let next = match direction {
            Direction::Undo => self.undo.pop(),
            Direction::Redo => self.redo.pop(),
        };
        let Some(next) = next else {
            return false;
        };
        let mut previous = self.swap_branch(next);
        match direction {
            Direction::Undo => {
                self.depth -= 1;
                previous.resume_at = now;
                self.redo.push(previous);
            }
            Direction::Redo => {
                self.depth += 1;
                // Another undo then returns to the same instant as the first.
                previous.resume_at = changed_at;
                self.undo.push(previous);
            }
        }
        true
    }
}
