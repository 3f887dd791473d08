//! The Byzantine behaviour of delaying messages.

use super::{KINDS, PER_MILLE, TO, rule};
use crate::base::time::Span;
use crate::fault::Behaviour;
use crate::model::parameter::{Parameter, ParameterType};
use crate::network::ByzantineAct;
use crate::primitives::membership::NodeFilter;

/// Sends the selected messages late.
pub const DELAY: Behaviour = Behaviour {
    name: "delay",
    title: "Delay",
    description: "Sends some of its messages late.",
    misdeed: "{Who} {who:was a traitor|were traitors} and sent messages late.",
    by: NodeFilter::Corruptible,
    parameters: &[
        KINDS,
        TO,
        PER_MILLE,
        Parameter::optional(
            "delay_ms",
            ParameterType::Span,
            "The added delay. Default: 300 ms.",
        ),
    ],
    plan: |scope| {
        let delay = scope.args.span("delay_ms").unwrap_or(Span::from_ms(300));
        rule(scope, ByzantineAct::Delay(delay))
    },
};
