//! A Byzantine replica omits its prepared certificates from its VIEW-CHANGE.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::knob::NodeFilter;
use quorumscope_engine::network::ByzantineAct;

pub(super) const HIDING_VIEW_CHANGE: Behaviour = Behaviour {
    name: "hiding-view-change",
    title: "Hidden certificates",
    says: "Omits its prepared certificates from its VIEW-CHANGE.",
    by: NodeFilter::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("hidden-prepared")),
};
