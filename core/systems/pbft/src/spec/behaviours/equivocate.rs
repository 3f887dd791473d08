//! Equivocation: a Byzantine primary sends every replica two conflicting PRE-PREPAREs.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::knob::NodeFilter;
use quorumscope_engine::network::ByzantineAct;

pub(super) const EQUIVOCATE: Behaviour = Behaviour {
    name: "equivocate",
    title: "Double proposal",
    says: "Sends every recipient two conflicting PRE-PREPAREs for one sequence number, as primary.",
    by: NodeFilter::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("equivocate")),
};
