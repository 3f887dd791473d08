//! Searches exhaustively for a way in which a user-controlled Byzantine node can still violate a
//! property.
//!
//! Each message of such a node is intercepted, and offers several choices. The search tries them
//! depth first, and backtracks by restoring snapshots of the run. All that it knows of a system is
//! the names of the choices that are worth trying.

use quorumscope_engine::world::{Snapshot, World};

/// The search stops after this many executions.
const MAX_EXECUTIONS: u64 = 100_000;

/// A branch point: an intercepted message, and the choices for it that remain to be tried.
struct BranchPoint {
    before: Snapshot,
    choices: Vec<&'static str>,
    next: usize,
}

/// A resumable search over everything that the user-controlled Byzantine nodes could send.
pub struct AdversarySearch {
    world: Box<dyn World>,
    /// The names of the alternative messages that the search tries.
    candidates: &'static [&'static str],
    /// How many properties were already violated when the search began.
    violation_count: usize,
    forks: Vec<BranchPoint>,
    outcome: SearchOutcome,
}

/// The result of a search so far.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct SearchOutcome {
    /// How many executions were run to the end.
    pub tried: u64,
    /// How many of those executions violate a further property.
    pub violating: u64,
    /// The explored fraction of the search tree, from 0 to 1.
    pub explored_fraction: f64,
    /// Whether the search has stopped. If `explored_fraction` is below 1, it reached the execution
    /// limit.
    pub finished: bool,
}

impl AdversarySearch {
    /// Starts from the current state of a run. `None` unless a message awaits a choice, the system
    /// names choices to try, and the run can be forked.
    #[must_use]
    pub fn new(world: &dyn World) -> Option<Self> {
        let scenario = world.scenario();
        let candidates =
            (scenario.spec.adversary_choices)(&scenario.settings, &scenario.membership);
        if candidates.is_empty() || world.awaited().is_empty() {
            return None;
        }
        let mut world = world.fork(Vec::new())?;
        world.record(false);
        Some(Self {
            violation_count: violation_count(&*world),
            world,
            candidates,
            forks: Vec::new(),
            outcome: SearchOutcome::default(),
        })
    }

    /// Returns the result so far.
    #[must_use]
    pub const fn outcome(&self) -> SearchOutcome {
        self.outcome
    }

    /// Continues the search until it ends or `more` returns `false`.
    pub fn resume(&mut self, more: &mut dyn FnMut() -> bool) {
        while !self.outcome.finished {
            self.finish();
            self.backtrack();
            if !more() {
                return;
            }
        }
    }

    /// Runs to the end, taking the first choice at each intercepted message.
    fn finish(&mut self) {
        // Step through the run, and save a branch point whenever a message awaits a choice.
        loop {
            if self.world.awaited().is_empty() {
                if self.world.step() {
                    continue;
                }
                break;
            }
            let choices = self.choices();
            let before = self.world.save();
            self.world.answer(choices[0]);
            self.forks.push(BranchPoint {
                before,
                choices,
                next: 1,
            });
        }
        self.outcome.tried += 1;
        self.outcome.violating += u64::from(violation_count(&*self.world) > self.violation_count);
    }

    /// Returns the choices worth trying for the first intercepted message.
    fn choices(&self) -> Vec<&'static str> {
        let mut choices = self.world.awaited().swap_remove(0).choices;
        choices.retain(|choice| self.candidates.contains(choice));
        // With nothing worth trying, send the message unchanged.
        if choices.is_empty() {
            choices.push("genuine");
        }
        choices
    }

    /// Backtracks to the latest message that has an untried choice, and takes that choice.
    fn backtrack(&mut self) {
        while self
            .forks
            .last()
            .is_some_and(|fork| fork.next == fork.choices.len())
        {
            self.forks.pop();
        }
        self.outcome.explored_fraction = self.explored_fraction();
        let Some(fork) = self.forks.last_mut() else {
            self.outcome.finished = true;
            return;
        };
        self.outcome.finished = self.outcome.tried >= MAX_EXECUTIONS;
        self.world.load(&fork.before);
        self.world.answer(fork.choices[fork.next]);
        fork.next += 1;
    }

    /// Returns the fraction of the search tree that precedes the current path.
    fn explored_fraction(&self) -> f64 {
        if self.forks.is_empty() {
            return 1.0;
        }
        // Each branch point divides its share of the tree equally among its choices.
        let mut explored_fraction = 0.0;
        let mut subtree_share = 1.0;
        for (depth, fork) in self.forks.iter().enumerate() {
            subtree_share /= fork.choices.len() as f64;
            // Above the deepest branch point, the latest choice is still being explored.
            let is_deepest = depth + 1 == self.forks.len();
            let finished_choices = if is_deepest { fork.next } else { fork.next - 1 };
            explored_fraction += subtree_share * finished_choices as f64;
        }
        explored_fraction
    }
}

/// Counts the violated properties.
fn violation_count(world: &dyn World) -> usize {
    let statuses = world.properties().iter();
    statuses.filter(|status| !status.holds()).count()
}
