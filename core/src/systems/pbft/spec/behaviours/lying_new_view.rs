//! The traitor, as new primary, lies about what was prepared.

use crate::behaviours::{PER_MILLE, TO, rule};
use crate::conditions::ByzantineAct;
use crate::fault::Behaviour;
use crate::knob::Among;

pub(super) const LYING_NEW_VIEW: Behaviour = Behaviour {
    name: "lying-new-view",
    title: "Invalid NEW-VIEW",
    says: "Omits prepared requests from its NEW-VIEW.",
    by: Among::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("lying-new-view")),
};
