//! Declares Echo's settings. Each setting becomes a scenario field, a link parameter and a form
//! field.

use quorumscope_core::engine::base::time::Span;
use quorumscope_core::engine::model::knob::{Args, DefaultValue, Parameter, ParameterType};

pub(super) const ALL: &[Parameter] = &[TIMEOUT, IN_TURN];

const TIMEOUT: Parameter = Parameter::new("timeout_ms", ParameterType::Period)
    .title("Timeout")
    .description("How long a client waits for an echo before it retries with the next server.")
    .default_value(DefaultValue::Ms(300));

const IN_TURN: Parameter = Parameter::new("in_turn", ParameterType::Flag)
    .title("In turn")
    .description(
        "Round robin: each request starts at the next server. If off, all start at the first.",
    )
    .default_value(DefaultValue::Flag(true));

/// The settings of a run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Settings {
    pub(crate) timeout: Span,
    pub(crate) in_turn: bool,
}

impl Settings {
    pub(crate) fn of(args: &Args) -> Self {
        Self {
            timeout: args.span(TIMEOUT.name).unwrap_or_default(),
            in_turn: args.flag(IN_TURN.name),
        }
    }
}
