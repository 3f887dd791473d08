//! The traitor repeats old messages.

use super::{KINDS, PER_MILLE, TO, rule};
use crate::conditions::ByzantineAct;
use crate::fault::Behaviour;
use crate::knob::{Among, Knob, Takes};
use crate::time::Span;

/// See its `says`.
pub const REPLAY: Behaviour = Behaviour {
    name: "replay",
    title: "Replay",
    says: "Sends its old messages a second time.",
    by: Among::Corruptible,
    knobs: &[
        KINDS,
        TO,
        PER_MILLE,
        Knob::optional(
            "after_ms",
            Takes::Span,
            "The delay before a message is replayed. Default: 1000 ms.",
        ),
    ],
    plan: |scope| {
        let after = scope.args.span("after_ms").unwrap_or(Span::from_ms(1000));
        rule(scope, ByzantineAct::Replay(after))
    },
};
