//! Finds the *stays* of a run: the periods that nodes spend in a state such as a critical section.
//!
//! A system declares which two protocol stages begin and end a stay. A crash also ends one.

use crate::analysis::space_time::Marker;
use crate::base::time::Time;
use crate::fault::names;
use crate::model::protocol::{Claim, NodeId};
use crate::scenario::Scenario;
use crate::trace::{Event, EventKind};

/// The period from a node's entry until its exit, or until the present if it is still inside.
#[derive(Debug)]
#[non_exhaustive]
pub struct Stay {
    /// The node that entered.
    pub node: NodeId,
    /// The start and the end of the stay.
    pub times: [Time; 2],
    /// Whether another node was inside at some point during the stay.
    pub overlaps: bool,
}

/// Returns the stays that begin within `events`. A stay that is still open ends at `now`.
#[must_use]
pub fn find(events: &[Event], scenario: &Scenario, now: Time) -> Vec<Stay> {
    let mut ended = Vec::new();
    let mut open = Vec::<Stay>::new();
    let Some(stages) = scenario.spec.stays else {
        return ended;
    };
    let is_crash = |index: usize| {
        scenario
            .script
            .get(index)
            .is_some_and(|action| action.fault.name == names::CRASH)
    };
    for event in events {
        let leaving = match &event.kind {
            EventKind::Claimed(Claim::Reached { stage, .. }) if *stage == stages.enter => {
                // The new stay overlaps every stay that is still open.
                open.iter_mut().for_each(|stay| stay.overlaps = true);
                open.push(Stay {
                    node: event.node,
                    times: [event.at, now],
                    overlaps: !open.is_empty(),
                });
                None
            }
            EventKind::Claimed(Claim::Reached { stage, .. }) if *stage == stages.exit => {
                Some(event.node)
            }
            EventKind::RandomCrash => Some(event.node),
            EventKind::ActionStarted(index) if is_crash(*index as usize) => {
                Marker::of(event, scenario).and_then(|marker| marker.node)
            }
            _ => None,
        };
        if let Some(index) = open.iter().position(|stay| Some(stay.node) == leaving) {
            open[index].times[1] = event.at;
            ended.push(open.remove(index));
        }
    }
    ended.append(&mut open);
    ended
}
