//! The Byzantine behaviour of staying silent.

use super::rule;
use crate::fault::Behaviour;
use crate::network::ByzantineAct;
use crate::primitives::membership::NodeFilter;

/// Sends nothing.
pub const SILENT: Behaviour = Behaviour {
    name: "silent",
    title: "Silent",
    description: "Sends nothing at all.",
    misdeed: "{Who} {who:was a traitor|were traitors} and stayed silent.",
    by: NodeFilter::Corruptible,
    parameters: &[],
    plan: |scope| rule(scope, ByzantineAct::Withhold),
};
