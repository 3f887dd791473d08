//! The traitor hides what it had prepared.

use crate::behaviours::{PER_MILLE, TO, rule};
use crate::conditions::ByzantineAct;
use crate::fault::Behaviour;
use crate::knob::Among;

pub(super) const HIDING_VIEW_CHANGE: Behaviour = Behaviour {
    name: "hiding-view-change",
    title: "Hidden certificates",
    says: "Omits its prepared certificates from its VIEW-CHANGE.",
    by: Among::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("hidden-prepared")),
};
