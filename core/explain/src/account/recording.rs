//! Records the events that an account reads, in slices and in bounded memory.

use crate::narrator::Narrator;
use crate::phases::Phases;
use crate::repeats::Repeats;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::replay::trials::{SLICE, event_cost};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

/// Inferred steps come from this many events at the beginning of a run.
const MAX_RECORDED: u64 = 100_000;

/// A run up to an instant.
pub(super) struct Recording {
    pub(super) world: Box<dyn World>,
    /// Whether its log has all events up to that instant.
    pub(super) is_whole: bool,
    repeats: Repeats,
}

impl Recording {
    pub(super) async fn until(scenario: &Scenario, end: Time) -> Self {
        let (mut world, is_whole) = record(scenario, end, MAX_RECORDED).await;
        if !is_whole {
            world.record(false);
        }
        while !world.run_until(end, SLICE / event_cost(scenario)) {
            pause().await;
        }
        let repeats = Repeats::of(&world.event_log().events);
        Self {
            world,
            is_whole,
            repeats,
        }
    }

    pub(super) fn narrator(&self) -> Narrator<'_> {
        Narrator::of(&*self.world, self.repeats.repeated())
    }

    pub(super) fn phases(&self) -> Phases {
        let mut phases = Phases::default();
        phases.update(&*self.world, self.repeats.repeated());
        phases
    }
}

/// An ended run with all of its events, unless it has too many.
pub(super) async fn whole_run(scenario: &Scenario, max_events: u64) -> Option<Box<dyn World>> {
    let (world, is_whole) = record(scenario, Time::NEVER, max_events).await;
    is_whole.then_some(world)
}

/// The run up to an instant or a number of events, and whether it has reached that instant.
async fn record(scenario: &Scenario, end: Time, max_events: u64) -> (Box<dyn World>, bool) {
    let mut world = open(scenario);
    world.record(true);
    while !world.run_until(end, SLICE / event_cost(scenario)) {
        if world.events() > max_events {
            return (world, false);
        }
        pause().await;
    }
    (world, true)
}
