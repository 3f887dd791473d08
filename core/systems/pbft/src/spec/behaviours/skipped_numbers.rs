//! Defines the behaviour in which a Byzantine primary skips sequence numbers. Requests execute in
//! order, so the gap blocks everything after it.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, TO, rule};
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::network::ByzantineAct;

pub(super) const SKIPPED_NUMBERS: Behaviour = Behaviour::new("skipped-numbers", |scope| {
    let ahead = scope.args.number("ahead").unwrap_or(1).unsigned_abs();
    rule(scope, ByzantineAct::LieWith("far-number", ahead))
})
.title("Skipped sequence numbers")
.misdeed("{Who} {who:was a traitor|were traitors} and skipped sequence numbers.")
.description(
    "Skips sequence numbers as primary. Nothing after a gap can be executed, and with large \
     steps all numbers would soon be used up.",
)
.parameters(&[
    Parameter::new(
        "ahead",
        ParameterType::Number {
            min: 1,
            max: 1_000_000,
        },
    )
    .description("How many numbers it skips. Default: one.")
    .default_value(DefaultValue::Nothing),
    TO,
    PER_MILLE,
]);
