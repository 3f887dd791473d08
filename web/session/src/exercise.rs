//! Hides the faults of a run, for exercises in which the user must find them.

use crate::present::{Actor, Flash, FlashKind, Present};
use quorumscope_engine::scenario::{Commentary, Scenario};
use quorumscope_engine::trace::event_log::NoEffectActions;
use quorumscope_engine::world::NodeStatus;
pub use quorumscope_export::exercise::reveals_fault;

/// How far a run hides its faults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Concealment {
    /// The faults are shown.
    #[default]
    None,
    /// The marks of the faults are hidden while the audit is open, but the faults are no secret.
    Marks,
    /// The faults are the secret of an exercise, so the script is hidden too.
    Secret,
}

impl Concealment {
    /// Returns [`Self::Secret`] if `is_secret` is true, and otherwise [`Self::None`].
    pub const fn secret_if(is_secret: bool) -> Self {
        if is_secret { Self::Secret } else { Self::None }
    }
}

/// Returns `present` without the marks of faults and without the verdicts of properties.
#[must_use]
pub(crate) fn with_faults_hidden(present: Present) -> Present {
    let actors = present.actors.into_iter().map(unmarked).collect();
    let mut flights = present.flights;
    for flight in &mut flights {
        (flight.transit.forged, flight.lost) = (false, None);
    }
    let is_visible =
        |flash: &Flash| !matches!(flash.kind, FlashKind::Lost(..) | FlashKind::Violation(_));
    Present {
        actors,
        flights,
        ghosts: Vec::new(),
        flashes: present.flashes.into_iter().filter(is_visible).collect(),
        awaited: Vec::new(),
        properties: [].into(),
        impairments: Vec::new(),
        one_way: Vec::new(),
        no_effect_actions: NoEffectActions::default(),
        ..present
    }
}

/// Returns the node without the marks of its faults.
fn unmarked(actor: Actor) -> Actor {
    let status = NodeStatus {
        load: actor.status.load,
        pending_timeout: actor.status.pending_timeout,
        ..healthy_status()
    };
    Actor {
        status,
        is_paused: false,
        has_caught_up: false,
        ..actor
    }
}

/// Returns the status of a node without faults.
#[must_use]
pub(crate) fn healthy_status() -> NodeStatus {
    NodeStatus {
        up: true,
        honest: true,
        twins: 1,
        ..NodeStatus::default()
    }
}

/// Returns the scenario without its script, and without the commentary, which may explain the
/// script.
#[must_use]
pub fn unscripted(mut scenario: Scenario) -> Scenario {
    scenario.commentary = Commentary::default();
    Scenario {
        script: Vec::new(),
        ..scenario
    }
}
