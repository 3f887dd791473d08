//! The Byzantine behaviour of selectively omitting messages.

use super::{KINDS, PER_MILLE, TO, rule};
use crate::fault::Behaviour;
use crate::network::ByzantineAct;
use crate::primitives::membership::NodeFilter;

/// Omits the selected messages.
pub const WITHHOLD: Behaviour = Behaviour {
    name: "withhold",
    title: "Withhold",
    description: "Omits some of the messages it should send.",
    misdeed: "{Who} {who:was a traitor|were traitors} and withheld messages.",
    by: NodeFilter::Corruptible,
    parameters: &[KINDS, TO, PER_MILLE],
    plan: |scope| rule(scope, ByzantineAct::Withhold),
};
