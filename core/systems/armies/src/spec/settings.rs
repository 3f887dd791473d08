//! The settings. Each is a scenario field, a link parameter and a form field.

use crate::node::{FIRST, other};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declare;
use quorumscope_engine::model::parameter::{Args, DefaultValue, Parameter, ParameterType};
use quorumscope_engine::model::protocol::NodeId;

declare!(
    /// All settings, in the order of the form.
    pub(crate) const ALL: &[Parameter];

    pub(crate) const ACKS: Parameter =
        Parameter::new("acks", ParameterType::Number { min: 0, max: 10 })
            .title("Acknowledgements")
            .description("How many messages follow the order. Each acknowledges the one before.")
            .default_value(DefaultValue::Number(3));

    pub(crate) const DAWN_MS: Parameter = Parameter::new("dawn_ms", ParameterType::Period)
        .title("Dawn")
        .description("When each general decides whether to attack. A later message is of no use.")
        .default_value(DefaultValue::Ms(1000));

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// The settings of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Settings {
    /// The length of the exchange, counting the order and all acknowledgements.
    pub(crate) messages: u16,
    pub(crate) dawn: Span,
}

impl Settings {
    pub(crate) fn of(args: &Args) -> Self {
        Self {
            messages: 1 + args.number(ACKS.name).unwrap_or(1) as u16,
            dawn: args.span(DAWN_MS.name).unwrap_or_default(),
        }
    }

    /// Returns the general who sends the last message. Without acknowledgements, the last message
    /// is the order.
    pub(crate) const fn last_sender(self) -> NodeId {
        match self.messages % 2 {
            1 => FIRST,
            _ => other(FIRST),
        }
    }
}
