//! Defines the behaviour in which a Byzantine replica sends a wrong or stale state during a state
//! transfer.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::network::ByzantineAct;

pub(super) const LYING_STATE: Behaviour = Behaviour::new("lying-state", |scope| {
    let lie = scope.args.name("state").unwrap_or("wrong-state");
    rule(scope, ByzantineAct::Lie(lie))
})
.title("Wrong state")
.misdeed("{Who} {who:was a traitor|were traitors} and sent a false state during state transfer.")
.description("Sends a wrong or stale state during state transfer.")
.parameters(&[
    Parameter::new(
        "state",
        ParameterType::Choice(&["wrong-state", "old-state"]),
    )
    .description(
        "A wrong state with a valid certificate, or the initial state. Default: a wrong state.",
    )
    .default_value(DefaultValue::Nothing),
    TO,
    PER_MILLE,
]);
