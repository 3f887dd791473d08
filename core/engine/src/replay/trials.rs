//! Trial runs of changed scenarios, within a budget of events.

use super::slices::pause;
use crate::base::time::{Span, Time};
use crate::scenario::Scenario;
use crate::world::{World, open};
use std::cell::Cell;

/// The events that all replays for one outcome may take.
const BUDGET: u64 = 2_000_000;
/// A run with more events than this is not replayed at all.
pub const LONGEST_RUN: u64 = BUDGET / 4;
/// What the start of a run is charged.
const START_COST: u64 = 500;
/// What an event of a user's program is charged.
const PROGRAM_COST: u64 = 200;
/// The steps of one slice.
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
    /// A budget of this many events.
    #[must_use]
    pub const fn with_budget(events: u64) -> Self {
        Self {
            left: Cell::new(events),
            is_exceeded: Cell::new(false),
        }
    }

    /// The budget for explaining a run.
    pub fn of(world: &dyn World) -> Self {
        Self::with_budget(if cost(world) > LONGEST_RUN { 0 } else { BUDGET })
    }

    /// The budget for one replay of a run's beginning.
    pub const fn of_one_run() -> Self {
        Self::with_budget(LONGEST_RUN)
    }

    /// Whether a replay was refused or given up.
    #[must_use]
    pub const fn is_exceeded(&self) -> bool {
        self.is_exceeded.get()
    }

    fn spend(&self, events: u64) -> Option<()> {
        let left = self.left.get().checked_sub(events);
        self.left.set(left.unwrap_or(0));
        self.is_exceeded.set(self.is_exceeded() || left.is_none());
        left.map(drop)
    }

    /// Pays for one replay of a run; false if the budget does not allow it.
    pub fn afford(&self, world: &dyn World) -> bool {
        self.spend(START_COST + cost(world)).is_some()
    }

    /// The whole run of a scenario, unless it exceeds the budget.
    pub async fn run(&self, scenario: &Scenario) -> Option<Box<dyn World>> {
        self.run_until(scenario, Time::NEVER, &|_| false).await
    }

    /// The run up to the first step after which `is_ready` holds, if there is one.
    pub async fn run_to_first(
        &self,
        scenario: &Scenario,
        is_ready: fn(&dyn World) -> bool,
    ) -> Option<Box<dyn World>> {
        let mut world = open(scenario);
        while !is_ready(&*world) {
            let before = cost(&*world);
            world.step().then_some(())?;
            self.spend(cost(&*world) - before)?;
            pause().await;
        }
        Some(world)
    }

    /// The run up to an instant, or up to the first slice after which `is_enough` holds.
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
            let before = cost(&*world);
            let is_over = world.run_until(end, SLICE / event_cost(scenario));
            self.spend(cost(&*world) - before)?;
            if is_over || is_enough(&*world) {
                return Some(world);
            }
        }
    }
}

/// The cost of simulating one event, relative to that of a built-in system.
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

/// The scenario with its time limit multiplied.
#[must_use]
pub fn longer(scenario: &Scenario, factor: u64) -> Scenario {
    let length = scenario.until.since(Time::ZERO).times(factor);
    Scenario {
        until: Time::ZERO + length.min(Span::MAX),
        ..scenario.clone()
    }
}
