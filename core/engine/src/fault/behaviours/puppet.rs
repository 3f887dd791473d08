//! The Byzantine behaviour of a puppet, which the user controls message by message.

use super::{KINDS, TO, rule};
use crate::fault::Behaviour;
use crate::network::ByzantineAct;
use crate::primitives::membership::NodeFilter;

/// Holds each selected message until the user decides what its recipient gets.
pub const PUPPET: Behaviour = Behaviour {
    name: "puppet",
    title: "You decide",
    description: "Holds each message back until you decide what each recipient gets.",
    misdeed: "{Who} {who:was a traitor|were traitors} and sent what the user chose.",
    by: NodeFilter::Corruptible,
    parameters: &[KINDS, TO],
    plan: |scope| rule(scope, ByzantineAct::Await),
};
