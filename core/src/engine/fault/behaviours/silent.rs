//! Byzantine behaviour: silence.

use super::rule;
use crate::engine::fault::Behaviour;
use crate::engine::model::knob::NodeFilter;
use crate::engine::network::ByzantineAct;

/// Sends nothing.
pub const SILENT: Behaviour = Behaviour {
    name: "silent",
    title: "Silent",
    says: "Sends nothing at all.",
    by: NodeFilter::Corruptible,
    knobs: &[],
    plan: |scope| rule(scope, ByzantineAct::Withhold),
};
