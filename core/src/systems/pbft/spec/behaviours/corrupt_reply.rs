//! A Byzantine replica replies to clients with a wrong result.

use crate::engine::fault::Behaviour;
use crate::engine::fault::behaviours::{PER_MILLE, TO, rule};
use crate::engine::model::knob::NodeFilter;
use crate::engine::network::ByzantineAct;

pub(super) const CORRUPT_REPLY: Behaviour = Behaviour {
    name: "corrupt-reply",
    title: "Corrupt reply",
    says: "Replies to clients with a wrong result.",
    by: NodeFilter::Serving,
    knobs: &[TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Lie("corrupt-reply")),
};
