//! Runs variations of a scenario within a budget of events.
//!
//! An outcome is explained by trying changes, such as removing a fault, and comparing the runs.
//! Because a run can be very long, all trials for one question share a budget, [`Trials`]. The
//! budget counts events rather than real time, so the answer is the same on every machine.

use super::slices::pause;
use crate::base::time::{Span, Time};
use crate::scenario::Scenario;
use crate::world::{World, open};
use std::cell::Cell;

/// The total number of events that the replays for one outcome may take.
const BUDGET: u64 = 2_000_000;
/// A run with more events than this is not replayed at all.
pub const LONGEST_RUN: u64 = BUDGET / 4;
/// The cost of starting a run, in events.
const START_COST: u64 = 500;
/// The cost of one event of a user's program, in events of a built-in system.
const PROGRAM_COST: u64 = 200;
/// The number of steps in one slice.
pub const SLICE: u64 = 1_000;

/// The budget of a series of trial runs.
#[derive(Debug)]
pub struct Trials {
    left: Cell<u64>,
    is_exceeded: Cell<bool>,
}

impl Default for Trials {
    fn default() -> Self {
        Self::with_budget(BUDGET)
    }
}

impl Trials {
    /// Creates a budget of this many events.
    #[must_use]
    pub const fn with_budget(events: u64) -> Self {
        Self {
            left: Cell::new(events),
            is_exceeded: Cell::new(false),
        }
    }

    /// Creates the budget for explaining a run. The budget is empty if the run is too long to
    /// replay.
    pub fn of(world: &dyn World) -> Self {
        Self::with_budget(if cost(world) > LONGEST_RUN { 0 } else { BUDGET })
    }

    /// Creates the budget for one replay of a run's beginning.
    pub const fn of_one_run() -> Self {
        Self::with_budget(LONGEST_RUN)
    }

    /// Returns whether a replay has been refused or abandoned for lack of budget.
    #[must_use]
    pub const fn is_exceeded(&self) -> bool {
        self.is_exceeded.get()
    }

    /// Deducts a number of events from the budget. Returns `None` if the budget does not cover
    /// them.
    fn spend(&self, events: u64) -> Option<()> {
        let left = self.left.get().checked_sub(events);
        self.left.set(left.unwrap_or(0));
        self.is_exceeded.set(self.is_exceeded() || left.is_none());
        left.map(drop)
    }

    /// Pays for one replay of a run. Returns `false` if the budget does not allow the replay.
    pub fn afford(&self, world: &dyn World) -> bool {
        self.spend(START_COST + cost(world)).is_some()
    }

    /// Runs a scenario to its end. Returns `None` if the run exceeds the budget.
    pub async fn run(&self, scenario: &Scenario) -> Option<Box<dyn World>> {
        self.run_until(scenario, Time::NEVER, &|_| false).await
    }

    /// Runs a scenario until `is_ready` holds, checking after every step. Returns `None` if the run
    /// or the budget ends first.
    pub async fn run_to_first(
        &self,
        scenario: &Scenario,
        is_ready: fn(&dyn World) -> bool,
    ) -> Option<Box<dyn World>> {
        let mut world = open(scenario);
        while !is_ready(&*world) {
            let cost_before = cost(&*world);
            world.step().then_some(())?;
            self.spend(cost(&*world) - cost_before)?;
            pause().await;
        }
        Some(world)
    }

    /// Runs a scenario up to the instant `end`, or up to the first slice after which `is_enough`
    /// holds. Returns `None` if the run exceeds the budget.
    pub async fn run_until(
        &self,
        scenario: &Scenario,
        end: Time,
        is_enough: &dyn Fn(&dyn World) -> bool,
    ) -> Option<Box<dyn World>> {
        self.spend(START_COST)?;
        let mut world = open(scenario);
        loop {
            pause().await;
            let cost_before = cost(&*world);
            let is_over = world.run_until(end, SLICE / event_cost(scenario));
            self.spend(cost(&*world) - cost_before)?;
            if is_over || is_enough(&*world) {
                return Some(world);
            }
        }
    }
}

/// Returns the cost of simulating one event, relative to an event of a built-in system.
pub fn event_cost(scenario: &Scenario) -> u64 {
    if scenario.spec.is_programmable() {
        PROGRAM_COST
    } else {
        1
    }
}

fn cost(world: &dyn World) -> u64 {
    world.events() * event_cost(world.scenario())
}

/// Returns the scenario with its time limit multiplied by `factor`.
#[must_use]
pub fn longer(scenario: &Scenario, factor: u64) -> Scenario {
    let length = scenario.until.since(Time::ZERO).times(factor);
    Scenario {
        until: Time::ZERO + length.min(Span::MAX),
        ..scenario.clone()
    }
}
