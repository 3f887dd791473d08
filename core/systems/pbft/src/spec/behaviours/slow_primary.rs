//! Defines the behaviour in which a Byzantine primary delays its proposals to just under the
//! view-change timeout, so that the backups do not replace it.

use crate::kinds;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::network::{ByzantineAct, ByzantinePlan, ByzantineRule};

pub(super) const SLOW_PRIMARY: Behaviour = Behaviour::new("slow-primary", |scope| {
    let delay = scope.args.span("delay_ms").unwrap_or(Span::from_ms(300));
    let rule = ByzantineRule {
        to: Vec::new(),
        kinds: scope.spec.mask_of(&[kinds::PRE_PREPARE.name]),
        sequence: None,
        per_mille: 1000,
        act: ByzantineAct::Delay(delay),
    };
    ByzantinePlan {
        rules: vec![rule],
        ..ByzantinePlan::default()
    }
})
.title("Slow primary")
.misdeed("{Who} {who:was a traitor|were traitors} and delayed proposals.")
.description(
    "Proposes late when it is primary: just under the timeout, so that nobody replaces it.",
)
.parameters(&[Parameter::new("delay_ms", ParameterType::Span)
    .description("How late each proposal leaves. Default: 300 ms.")
    .default_value(DefaultValue::Nothing)]);
