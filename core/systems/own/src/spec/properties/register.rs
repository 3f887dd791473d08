//! Decides after each reply whether the history of a compare-and-set register is linearizable.
//!
//! This is just-in-time linearization (Lowe, *Testing for linearizability*, 2017): keep all possible
//! states, and apply an operation only when a reply requires it. Knowing each result from the
//! invocation on keeps that set small. So the stored states end before the oldest operation that
//! awaits its reply, and each check replays the rest, with such operations taken as unknown.

use std::collections::{BTreeMap, VecDeque};

/// The value of a register that was never written.
pub(super) const ABSENT: usize = 0;
/// The most states that the check of one reply may visit.
const MAX_STATES: usize = 100_000;
/// The most comparisons of states in one check; their number can be quadratic.
const MAX_COMPARISONS: usize = 200 * MAX_STATES;

/// An operation with its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Access {
    Read(usize),
    /// A compare-and-set that did not find this value.
    Mismatch(usize),
    Write(usize),
    /// A successful compare-and-set, from the first value to the second.
    Swap(usize, usize),
}

impl Access {
    /// Returns the register's next value, or `None` if the access is impossible at `value`.
    fn apply(self, value: usize) -> Option<usize> {
        match self {
            Self::Read(read) => (value == read).then_some(value),
            Self::Mismatch(expected) => (value != expected).then_some(value),
            Self::Write(next) => Some(next),
            Self::Swap(expected, next) => (value == expected).then_some(next),
        }
    }

    const fn is_read_only(self) -> bool {
        matches!(self, Self::Read(_) | Self::Mismatch(_))
    }
}

/// How an operation ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Completion {
    Done(Access),
    NoEffect,
    /// The operation may take effect at any later time, or never.
    Unknown,
}

/// Why a history is not accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rejection {
    NotLinearizable,
    TooManyStates,
}

#[derive(Clone, Copy)]
enum RegisterEvent {
    Invoke {
        id: u64,
        update: Option<Access>,
        completion: Option<Completion>,
    },
    Return(u64),
}

/// The history of one register.
#[derive(Clone, Default)]
pub(super) struct Register {
    /// The possible states before `recent`.
    frontier: Frontier,
    /// The events since the oldest invocation that awaits its reply.
    recent: VecDeque<RegisterEvent>,
}

impl Register {
    /// Begins an operation. `update` is its effect if it succeeds, or `None` for a read.
    pub(super) fn invoke(&mut self, id: u64, update: Option<Access>) {
        self.recent.push_back(RegisterEvent::Invoke {
            id,
            update,
            completion: None,
        });
    }

    /// Ends an operation, and checks the history so far. After an error, discard the register.
    pub(super) fn complete(&mut self, operation: u64, how: Completion) -> Result<(), Rejection> {
        for event in &mut self.recent {
            if let RegisterEvent::Invoke { id, completion, .. } = event
                && *id == operation
            {
                *completion = Some(how);
            }
        }
        match how {
            Completion::Done(_) => self.recent.push_back(RegisterEvent::Return(operation)),
            Completion::NoEffect => {}
            // A pending operation is already treated as unknown, so there is nothing new to check.
            Completion::Unknown => return Ok(()),
        }
        let mut work = Work::default();
        // Events before the oldest pending invocation can no longer change, so they are applied for
        // good. The rest are replayed on a copy.
        while let Some(&event) = self.recent.front()
            && !matches!(
                event,
                RegisterEvent::Invoke {
                    completion: None,
                    ..
                }
            )
        {
            self.frontier.advance(event, &mut work)?;
            self.recent.pop_front();
        }
        let mut present = self.frontier.clone();
        self.recent
            .iter()
            .try_for_each(|event| present.advance(*event, &mut work))
    }
}

/// The cost of one check so far.
#[derive(Default)]
struct Work {
    states: usize,
    comparisons: usize,
}

/// The result of one possible order of the operations so far.
#[derive(Clone)]
struct State {
    value: usize,
    /// For each open operation, whether it has been applied.
    applied: Vec<bool>,
    /// For each distinct unknown update, how many may still be applied.
    unused: Vec<u32>,
}

/// All possible states at one point of the history.
#[derive(Clone)]
struct Frontier {
    /// The operations that have begun and will return.
    open: Vec<(u64, Access)>,
    /// The distinct updates of unknown outcome.
    unknown: Vec<Access>,
    states: Vec<State>,
}

impl Default for Frontier {
    fn default() -> Self {
        let initial = State {
            value: ABSENT,
            applied: Vec::new(),
            unused: Vec::new(),
        };
        Self {
            open: Vec::new(),
            unknown: Vec::new(),
            states: vec![initial],
        }
    }
}

impl Frontier {
    fn advance(&mut self, event: RegisterEvent, work: &mut Work) -> Result<(), Rejection> {
        match event {
            RegisterEvent::Invoke {
                id,
                update,
                completion,
            } => match (completion, update) {
                (Some(Completion::Done(access)), _) => {
                    self.open.push((id, access));
                    self.states
                        .iter_mut()
                        .for_each(|state| state.applied.push(false));
                }
                (None | Some(Completion::Unknown), Some(update)) => self.add_unknown(update),
                _ => {}
            },
            RegisterEvent::Return(id) => {
                if let Some(index) = self.open.iter().position(|(open, _)| *open == id) {
                    self.linearize(index, work)?;
                }
            }
        }
        if self.states.is_empty() {
            Err(Rejection::NotLinearizable)
        } else {
            Ok(())
        }
    }

    fn add_unknown(&mut self, update: Access) {
        if let Some(index) = self.unknown.iter().position(|known| *known == update) {
            self.states
                .iter_mut()
                .for_each(|state| state.unused[index] += 1);
        } else {
            self.unknown.push(update);
            self.states
                .iter_mut()
                .for_each(|state| state.unused.push(1));
        }
    }

    /// Extends the states in every possible way until the open operation at `target` is applied,
    /// and then closes that operation.
    fn linearize(&mut self, target: usize, work: &mut Work) -> Result<(), Rejection> {
        // Search breadth first, and do not extend a state that has applied the target.
        let mut visited = Visited::default();
        let mut queue = VecDeque::new();
        let mut candidates = std::mem::take(&mut self.states);
        loop {
            for mut state in candidates {
                // Applying a read as early as possible rules out no order of the others.
                for (applied, (_, access)) in state.applied.iter_mut().zip(&self.open) {
                    *applied |= access.is_read_only() && access.apply(state.value).is_some();
                }
                if visited.insert(&state, work)? && !state.applied[target] {
                    queue.push_back(state);
                }
            }
            let Some(state) = queue.pop_front() else {
                break;
            };
            candidates = self.successors(&state);
        }
        // Keep only the states that have applied the target, and remove its flag from them.
        self.open.remove(target);
        for ((value, mut applied), alternatives) in visited.0 {
            if applied.remove(target) {
                let state = |unused| State {
                    value,
                    applied: applied.clone(),
                    unused,
                };
                self.states.extend(alternatives.into_iter().map(state));
            }
        }
        Ok(())
    }

    /// Returns the states that follow from applying one more open or unknown operation.
    fn successors(&self, state: &State) -> Vec<State> {
        let after = |access: Access| {
            Some(State {
                value: access.apply(state.value)?,
                ..state.clone()
            })
        };
        let mut successors = Vec::new();
        for (index, (_, access)) in self.open.iter().enumerate() {
            if !state.applied[index]
                && let Some(mut next) = after(*access)
            {
                next.applied[index] = true;
                successors.push(next);
            }
        }
        for (index, access) in self.unknown.iter().enumerate() {
            if state.unused[index] > 0
                && let Some(mut next) = after(*access)
            {
                next.unused[index] -= 1;
                successors.push(next);
            }
        }
        successors
    }
}

/// A set of states. A state is left out if an otherwise equal state has used fewer unknown updates.
#[derive(Default)]
struct Visited(BTreeMap<(usize, Vec<bool>), Vec<Vec<u32>>>);

impl Visited {
    /// Adds a state unless another covers it, and returns whether it was added. Fails if the check
    /// has become too expensive.
    fn insert(&mut self, state: &State, work: &mut Work) -> Result<bool, Rejection> {
        let covers = |more: &[u32], fewer: &[u32]| more.iter().zip(fewer).all(|(a, b)| a >= b);
        let alternatives = self
            .0
            .entry((state.value, state.applied.clone()))
            .or_default();
        work.comparisons += alternatives.len();
        let is_new = !alternatives
            .iter()
            .any(|other| covers(other, &state.unused));
        if is_new {
            alternatives.retain(|other| !covers(&state.unused, other));
            alternatives.push(state.unused.clone());
            work.states += 1;
        }
        if work.states > MAX_STATES || work.comparisons > MAX_COMPARISONS {
            Err(Rejection::TooManyStates)
        } else {
            Ok(is_new)
        }
    }
}
