//! The traitor states that its state is another one.

use crate::behaviours::{PER_MILLE, TO, rule};
use crate::conditions::ByzantineAct;
use crate::fault::Behaviour;
use crate::knob::Among;

pub(super) const LYING_CHECKPOINT: Behaviour = Behaviour {
    name: "lying-checkpoint",
    title: "Wrong checkpoints",
    says: "Sends CHECKPOINTs with the digest of a wrong state. Several such replicas collude: they \
        report the same wrong state and withhold the proof of the correct one.",
    by: Among::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("lying-checkpoint")),
};
