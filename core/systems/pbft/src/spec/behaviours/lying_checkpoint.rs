//! A Byzantine replica sends CHECKPOINTs with the digest of a wrong state.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::knob::NodeFilter;
use quorumscope_engine::network::ByzantineAct;

pub(super) const LYING_CHECKPOINT: Behaviour = Behaviour {
    name: "lying-checkpoint",
    title: "Wrong checkpoints",
    says: "Sends CHECKPOINTs with the digest of a wrong state. Several such replicas collude: they \
        report the same wrong state and withhold the proof of the correct one.",
    by: NodeFilter::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("lying-checkpoint")),
};
