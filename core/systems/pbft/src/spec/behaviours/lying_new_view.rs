//! A Byzantine primary omits prepared requests from its NEW-VIEW.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::knob::NodeFilter;
use quorumscope_engine::network::ByzantineAct;

pub(super) const LYING_NEW_VIEW: Behaviour = Behaviour {
    name: "lying-new-view",
    title: "Invalid NEW-VIEW",
    says: "Omits prepared requests from its NEW-VIEW.",
    by: NodeFilter::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("lying-new-view")),
};
