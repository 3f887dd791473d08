//! The Byzantine behaviour of replaying old messages.

use super::{KINDS, PER_MILLE, TO, rule};
use crate::base::time::Span;
use crate::fault::Behaviour;
use crate::model::parameter::{Parameter, ParameterType};
use crate::network::ByzantineAct;
use crate::primitives::membership::NodeFilter;

/// Sends the selected messages again after a delay.
pub const REPLAY: Behaviour = Behaviour {
    name: "replay",
    title: "Replay",
    description: "Sends its old messages a second time.",
    misdeed: "{Who} {who:was a traitor|were traitors} and sent old messages again.",
    by: NodeFilter::Corruptible,
    parameters: &[
        KINDS,
        TO,
        PER_MILLE,
        Parameter::optional(
            "after_ms",
            ParameterType::Span,
            "The delay before a message is replayed. Default: 1000 ms.",
        ),
    ],
    plan: |scope| {
        let after = scope.args.span("after_ms").unwrap_or(Span::from_ms(1000));
        rule(scope, ByzantineAct::Replay(after))
    },
};
