//! The runs of a step, made to their end piece by piece, and what they decide.

use super::{Step, Task};
use crate::engine::base::time::Time;
use crate::engine::scenario::Scenario;
use crate::engine::trace::EventId;
use crate::engine::world::{World, open};

/// So many steps lie between two looks at whether there is time for more.
const SLICE: u64 = 2_000;
/// A run that brings more events than this is judged where it is.
const LONGEST: u64 = 3_000_000;

/// Runs beside the one on stage.
pub struct Trial {
    worlds: Vec<Box<dyn World>>,
    /// How many of them are over.
    over: usize,
}

/// What the runs of a prediction say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AnswerKey {
    /// Which answer is right, by its place.
    pub right: usize,
    /// When the run on stage decides it.
    pub at: Time,
    /// With which event.
    pub event: EventId,
}

/// The former name of [`AnswerKey`].
#[deprecated(since = "0.4.0", note = "use `AnswerKey`")]
pub type Verdict = AnswerKey;

impl Trial {
    /// Nothing has run yet.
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

    /// Whether all runs are over.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.over == self.worlds.len()
    }

    /// Runs on, until all are over or `more` says that there is no more time.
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

    /// The runs, as far as they are.
    #[must_use]
    pub fn worlds(&self) -> Vec<&dyn World> {
        self.worlds.iter().map(|world| &**world).collect()
    }

    /// What they say of a prediction; nothing before they are over, or of another sort of step.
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

/// Whether a scenario reaches the goal of a step, with its stars where those are given.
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
