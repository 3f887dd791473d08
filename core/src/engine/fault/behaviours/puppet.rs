//! The traitor does as it is told, message by message.

use super::{KINDS, TO, rule};
use crate::engine::fault::Behaviour;
use crate::engine::model::knob::NodeFilter;
use crate::engine::network::ByzantineAct;

/// See its `says`.
pub const PUPPET: Behaviour = Behaviour {
    name: "puppet",
    title: "You decide",
    says: "Holds each message back until you decide what each recipient gets.",
    by: NodeFilter::Corruptible,
    knobs: &[KINDS, TO],
    plan: |scope| rule(scope, ByzantineAct::Await),
};
