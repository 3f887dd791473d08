//! Defines the behaviour in which a Byzantine primary omits prepared requests from its NEW-VIEW.
//! Backups detect the lie when they recompute the proposals from the enclosed VIEW-CHANGEs.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::network::ByzantineAct;

pub(super) const LYING_NEW_VIEW: Behaviour = Behaviour::new("lying-new-view", |scope| {
    rule(scope, ByzantineAct::Lie("lying-new-view"))
})
.title("Invalid NEW-VIEW")
.misdeed("{Who} {who:was a traitor|were traitors} and left prepared requests out of a NEW-VIEW.")
.description("Omits prepared requests from its NEW-VIEW.")
.parameters(&[TO, PER_MILLE]);
