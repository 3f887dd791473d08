//! Defines the behaviour in which a Byzantine replica omits its prepared certificates from its
//! VIEW-CHANGE. `replica::lies` builds the false message.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::network::ByzantineAct;

pub(super) const HIDING_VIEW_CHANGE: Behaviour = Behaviour::new("hiding-view-change", |scope| {
    rule(scope, ByzantineAct::Lie("hidden-prepared"))
})
.title("Hidden certificates")
.misdeed("{Who} {who:was a traitor|were traitors} and hid prepared requests in a view change.")
.description("Omits its prepared certificates from its VIEW-CHANGE.")
.parameters(&[TO, PER_MILLE]);
