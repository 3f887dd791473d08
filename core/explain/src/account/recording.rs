//! Replays a scenario and records the events from which an account is built.
//!
//! The replay pauses between slices of work. To bound the memory that it needs, recording stops
//! after a fixed number of events.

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
    /// Whether the log has all events up to that instant.
    pub(super) is_whole: bool,
    repeats: Repeats,
}

impl Recording {
    /// Runs `scenario` until `end`. After about `MAX_RECORDED` events, the run continues without
    /// recording.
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

/// Runs a scenario to its end and records all events. Returns `None` if the run exceeds
/// `max_events`.
pub(super) async fn whole_run(scenario: &Scenario, max_events: u64) -> Option<Box<dyn World>> {
    let (world, is_whole) = record(scenario, Time::NEVER, max_events).await;
    is_whole.then_some(world)
}

/// Records a run until `end`, or until it exceeds `max_events`. Returns the run, and whether it
/// reached `end`.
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
