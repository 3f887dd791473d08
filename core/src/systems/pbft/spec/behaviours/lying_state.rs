//! The traitor gives those that fell behind a state that is not theirs.

use crate::behaviours::{PER_MILLE, TO, rule};
use crate::conditions::ByzantineAct;
use crate::fault::Behaviour;
use crate::knob::{Among, Knob, Takes};

pub(super) const LYING_STATE: Behaviour = Behaviour {
    name: "lying-state",
    title: "Wrong state",
    says: "Sends a wrong or stale state during state transfer.",
    by: Among::Serving,
    knobs: &[
        Knob::optional(
            "state",
            Takes::Choice(&["wrong-state", "old-state"]),
            "A wrong state with a valid certificate, or the initial state. Default: a wrong state.",
        ),
        TO,
        PER_MILLE,
    ],
    plan: |scope| {
        let lie = scope.args.name("state").unwrap_or("wrong-state");
        rule(scope, ByzantineAct::Lie(lie))
    },
};
