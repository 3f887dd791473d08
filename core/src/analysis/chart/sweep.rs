//! Charts of many runs beside the one that is open: the same scenario with other seeds, or of
//! another size.

use crate::analysis::chart::Plot;
use crate::engine::base::time::{Span, Time};
use crate::engine::scenario::Scenario;
use crate::engine::world::{World, open};
use std::fmt::{self, Debug};

/// So many steps lie between two looks at whether there is time for more.
const SLICE: u64 = 2_000;
/// A run that brings more events than this is measured where it is.
const LONGEST: u64 = 3_000_000;

/// A question that one run cannot answer: which others to make, and what to take from them.
#[derive(Clone, Copy)]
pub struct Sweep {
    /// What may be turned beside the chart: the setting in which its runs differ.
    pub turn: Option<Turn>,
    /// The runs to make for a scenario.
    pub runs: fn(&Scenario) -> Vec<Scenario>,
    /// Whether a run that is under way has shown enough: it goes no further then.
    pub enough: fn(&dyn World) -> bool,
    /// What is taken from each.
    pub measure: fn(&dyn World) -> f64,
    /// Makes the chart of a scenario, of all runs, and of what was taken so far, in their order.
    pub plot: fn(&Scenario, &[Scenario], &[f64]) -> Plot,
}

/// A length of time among the settings, changed where one sees what it does.
#[derive(Clone, Copy)]
pub struct Turn {
    /// The setting.
    pub knob: &'static str,
    /// The least and the most that the chart is about.
    pub reach: fn(&Scenario) -> [Span; 2],
}

impl Debug for Sweep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Sweep")
    }
}

/// The runs of a sweep, as far as they have come.
pub struct Sweeping {
    sweep: Sweep,
    scenario: Scenario,
    runs: Vec<Scenario>,
    /// The run that is under way.
    world: Option<Box<dyn World>>,
    taken: Vec<f64>,
    /// How many of them the last chart had.
    shown: Option<usize>,
}

impl Sweeping {
    /// Nothing has run yet.
    #[must_use]
    pub fn new(sweep: Sweep, scenario: &Scenario) -> Self {
        Self {
            runs: (sweep.runs)(scenario),
            sweep,
            scenario: scenario.clone(),
            world: None,
            taken: Vec::new(),
            shown: None,
        }
    }

    /// Whether it is of this scenario.
    #[must_use]
    pub fn is_of(&self, scenario: &Scenario) -> bool {
        self.scenario == *scenario
    }

    /// Makes it one of another scenario, if that asks for the same runs; whether it does.
    pub fn follow(&mut self, scenario: &Scenario) -> bool {
        let same = self.is_of(scenario) || (self.sweep.runs)(scenario) == self.runs;
        if same && !self.is_of(scenario) {
            (self.scenario, self.shown) = (scenario.clone(), None);
        }
        same
    }

    /// Whether all runs are over.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.taken.len() == self.runs.len()
    }

    /// Whether the last chart has all that there is to see.
    #[must_use]
    pub fn is_shown(&self) -> bool {
        self.shown == Some(self.runs.len())
    }

    /// Runs on, until all are over or `more` says that there is no more time.
    pub fn go_on(&mut self, more: &mut dyn FnMut() -> bool) {
        while !self.is_over() {
            self.slice();
            if !more() {
                return;
            }
        }
    }

    fn slice(&mut self) {
        let next = &self.runs[self.taken.len()];
        let mut world = self.world.take().unwrap_or_else(|| {
            let mut world = open(next);
            world.record(false);
            world
        });
        let over = world.run_until(Time::NEVER, SLICE) || world.events() > LONGEST;
        if over || (self.sweep.enough)(&*world) {
            self.taken.push((self.sweep.measure)(&*world));
        } else {
            self.world = Some(world);
        }
    }

    /// The chart of what is known so far.
    pub fn plot(&mut self) -> Plot {
        self.shown = Some(self.taken.len());
        (self.sweep.plot)(&self.scenario, &self.runs, &self.taken)
    }
}

/// The scenarios among these that can be: another size may not go with the settings.
pub fn valid(scenarios: impl Iterator<Item = Scenario>) -> impl Iterator<Item = Scenario> {
    scenarios.filter(|run| (run.spec.check)(&run.settings, &run.cast).is_ok())
}
