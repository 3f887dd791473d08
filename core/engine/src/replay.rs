//! Runs a scenario again, to answer questions that the current run cannot answer.
//!
//! A run is a pure function of its scenario, so a second run can recover events that the first did
//! not keep. This module reads those events in bounded memory. [`trials`] runs changed scenarios
//! within a budget, [`ignored`] finds the inputs that have no effect, and [`slices`] divides long
//! computations so that the page stays responsive.

pub mod ignored;
pub mod slices;
pub mod trials;

use crate::scenario::Scenario;
use crate::trace::{Event, event_index};
use crate::world::{World, open};
use slices::pause;
use std::ops::ControlFlow;
use trials::SLICE;

/// How many events may pile up before they are discarded.
const MAX_KEPT: usize = 1 << 14;

/// A callback that receives the replayed run just after each step, together with the events of that
/// step.
pub type Reader<'a> = dyn FnMut(&dyn World, &[Event]) -> ControlFlow<()> + 'a;

/// Replays a run up to its current event, or until `read` breaks. Returns the replayed run, which
/// knows the values behind the digests that have occurred in it.
pub async fn replay(world: &dyn World, read: &mut Reader<'_>) -> Box<dyn World> {
    replay_from_start(world.scenario(), world.events(), read).await
}

/// Like [`replay`], for the run of a scenario up to this many events.
pub async fn replay_from_start(
    scenario: &Scenario,
    max_events: u64,
    read: &mut Reader<'_>,
) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    while world.events() < max_events {
        let first_event = world.events();
        if !world.step() {
            break;
        }
        // Pause whenever the number of events passes a multiple of the slice size.
        if first_event / SLICE < world.events() / SLICE {
            pause().await;
        }
        let events = &world.event_log().events;
        if read(world.as_ref(), &events[event_index(events, first_event)..]).is_break() {
            break;
        }
        if events.len() > MAX_KEPT {
            // Discard the old events by lowering the limit for a moment. A permanent limit could
            // evict a step's events before they are read.
            world.set_event_limit(1);
            world.set_event_limit(usize::MAX);
        }
    }
    world
}

/// Returns the result with which a [`Reader`] stops the replay if `is_done`, and continues it
/// otherwise.
pub const fn until(is_done: bool) -> ControlFlow<()> {
    if is_done {
        ControlFlow::Break(())
    } else {
        ControlFlow::Continue(())
    }
}
