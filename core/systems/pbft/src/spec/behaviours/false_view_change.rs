//! Defines the behaviour in which a Byzantine replica repeatedly sends VIEW-CHANGE although the
//! primary works. A correct replica joins only when f + 1 replicas ask, so f traitors cannot force
//! a view change.

use crate::kinds;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::network::{ByzantineAct, ByzantinePlan, ByzantineRule};

pub(super) const FALSE_VIEW_CHANGE: Behaviour = Behaviour::new("false-view-change", |scope| {
    let far = |ahead: i64| ByzantineRule {
        to: Vec::new(),
        kinds: scope.spec.mask_of(&[kinds::VIEW_CHANGE.name]),
        sequence: None,
        per_mille: 1000,
        act: ByzantineAct::LieWith("far-view", ahead.unsigned_abs()),
    };
    ByzantinePlan {
        rules: scope.args.number("ahead").map(far).into_iter().collect(),
        disruption_period: scope.args.span("every_ms").or(Some(Span::from_ms(500))),
        ..ByzantinePlan::default()
    }
})
.title("Spurious view change")
.misdeed("{Who} {who:was a traitor|were traitors} and asked for needless view changes.")
.description("Repeatedly sends VIEW-CHANGE messages although the primary works.")
.parameters(&[
    Parameter::new("every_ms", ParameterType::Period)
        .description("How often. Default: every 500 ms.")
        .default_value(DefaultValue::Nothing),
    Parameter::new(
        "ahead",
        ParameterType::Number {
            min: 1,
            max: 1_000_000,
        },
    )
    .description("How many views beyond the next one it asks for. Default: 0.")
    .default_value(DefaultValue::Nothing),
]);
