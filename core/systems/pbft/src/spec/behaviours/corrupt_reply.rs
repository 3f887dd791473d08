//! A Byzantine replica replies to clients with a wrong result.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::knob::NodeFilter;
use quorumscope_engine::network::ByzantineAct;

pub(super) const CORRUPT_REPLY: Behaviour = Behaviour {
    name: "corrupt-reply",
    title: "Corrupt reply",
    says: "Replies to clients with a wrong result.",
    by: NodeFilter::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("corrupt-reply")),
};
