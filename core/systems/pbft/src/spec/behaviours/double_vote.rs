//! A Byzantine replica votes for conflicting values at one sequence number.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::knob::NodeFilter;
use quorumscope_engine::network::ByzantineAct;

pub(super) const DOUBLE_VOTE: Behaviour = Behaviour {
    name: "double-vote",
    title: "Double vote",
    says: "Votes twice at one sequence number, for different values.",
    by: NodeFilter::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("double-vote")),
};
