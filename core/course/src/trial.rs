//! Executes the runs of a course step incrementally, and computes the answer from them.

use super::{Step, Task};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventId;
use quorumscope_engine::world::{World, open};

/// The number of simulation steps between two checks of the time budget.
const SLICE: u64 = 2_000;
/// A run is cut off and evaluated once it exceeds this many events.
const LONGEST: u64 = 3_000_000;

/// Runs that execute in the background.
pub struct Trial {
    worlds: Vec<Box<dyn World>>,
    /// How many of them have finished.
    over: usize,
}

/// The correct answer to a prediction, computed from its runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AnswerKey {
    /// The index of the correct answer.
    pub right: usize,
    /// The time of the deciding event in the displayed run.
    pub at: Time,
    /// The deciding event.
    pub event: EventId,
}

/// The former name of [`AnswerKey`].
#[deprecated(since = "0.5.0", note = "use `AnswerKey`")]
pub type Verdict = AnswerKey;

impl Trial {
    /// Prepares the runs without executing them.
    #[must_use]
    pub fn new(scenarios: &[Scenario]) -> Self {
        let begun = |scenario: &Scenario| {
            let mut world = open(scenario);
            world.record(true);
            world
        };
        Self {
            worlds: scenarios.iter().map(begun).collect(),
            over: 0,
        }
    }

    /// Whether all runs have finished.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.over == self.worlds.len()
    }

    /// Continues until all runs have finished or `more` returns `false`.
    pub fn go_on(&mut self, more: &mut dyn FnMut() -> bool) {
        while let Some(world) = self.worlds.get_mut(self.over) {
            let over = world.run_until(Time::NEVER, SLICE);
            if over || world.events() > LONGEST {
                self.over += 1;
            }
            if !more() {
                return;
            }
        }
    }

    /// The runs in their current state.
    #[must_use]
    pub fn worlds(&self) -> Vec<&dyn World> {
        self.worlds.iter().map(|world| &**world).collect()
    }

    /// The answer to a prediction; `None` until all runs have finished, or for another type of
    /// step.
    #[must_use]
    pub fn verdict(&self, step: &Step) -> Option<AnswerKey> {
        let Task::Predict { right, decides, .. } = step.task else {
            return None;
        };
        if !self.is_over() {
            return None;
        }
        let worlds = self.worlds();
        let event = decides(&worlds)?;
        Some(AnswerKey {
            right: right(&worlds)?,
            at: event.at,
            event: event.id,
        })
    }
}

/// `Some` if a scenario reaches the goal of a step, with its stars if the step is scored.
#[must_use]
pub fn reaches(step: &Step, scenario: &Scenario) -> Option<Option<u8>> {
    if !step.admits(scenario) {
        return None;
    }
    let whole = |scenarios: &[Scenario]| {
        let mut trial = Trial::new(scenarios);
        trial.go_on(&mut || true);
        trial
    };
    let (reached, score) = match step.task {
        Task::Do { reached, score, .. } => {
            let trial = whole(std::slice::from_ref(scenario));
            (reached(&trial.worlds()).is_some(), score)
        }
        Task::Build {
            trials,
            holds,
            score,
            ..
        } => {
            let mut scenarios = trials(scenario).into_iter();
            let held = |one: Scenario| holds(whole(&[one]).worlds()[0]);
            (scenarios.all(held), score)
        }
        Task::Predict { .. } | Task::Point { .. } => return None,
    };
    reached.then(|| score.map(|score| score.of(scenario)))
}
