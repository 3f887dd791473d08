//! A run as an exercise: what nodes say and do, and nothing of what was done to them.

use crate::run::knowledge::knows;
use crate::run::present::{Actor, Flash, Present, Spark};
use quorumscope_core::engine::model::protocol::Claim;
use quorumscope_core::engine::scenario::{Commentary, Scenario};
use quorumscope_core::engine::trace::event_log::NoEffectActions;
use quorumscope_core::engine::trace::{Event, EventKind};
use quorumscope_core::engine::world::NodeStatus;

/// The run now, with every node as if nothing had been done to it, and no promise judged.
#[must_use]
pub fn veiled(present: Present) -> Present {
    let actors = present.actors.into_iter().map(unmarked).collect();
    let mut flights = present.flights;
    for flight in &mut flights {
        (flight.transit.lie, flight.lost) = (false, None);
    }
    let seen = |flash: &Flash| !matches!(flash.what, Spark::Lost(..) | Spark::Broken(_));
    Present {
        actors,
        flights,
        ghosts: Vec::new(),
        flashes: present.flashes.into_iter().filter(seen).collect(),
        awaited: Vec::new(),
        promises: [].into(),
        impairments: Vec::new(),
        one_way: Vec::new(),
        idle: NoEffectActions::default(),
        ..present
    }
}

/// A node that shows no more than any other.
fn unmarked(actor: Actor) -> Actor {
    let condition = NodeStatus {
        load: actor.condition.load,
        waits: actor.condition.waits,
        ..unharmed()
    };
    Actor { condition, ..actor }
}

/// How it stands with a node to which nothing was done.
#[must_use]
pub fn unharmed() -> NodeStatus {
    NodeStatus {
        up: true,
        honest: true,
        faces: 1,
        ..NodeStatus::default()
    }
}

/// A scenario without its script, and without the commentary that may explain it.
#[must_use]
pub fn unscripted(mut scenario: Scenario) -> Scenario {
    scenario.set_commentary(&Commentary::default());
    Scenario {
        script: Vec::new(),
        ..scenario
    }
}

/// Whether an event would tell what was done to the run, and what came of it.
#[must_use]
pub fn gives_away(event: &Event) -> bool {
    let done_to_it = matches!(
        event.what,
        EventKind::WornOut | EventKind::Repaired | EventKind::Claimed(Claim::RolledBack { .. })
    );
    done_to_it || !knows(event, event.node)
}
