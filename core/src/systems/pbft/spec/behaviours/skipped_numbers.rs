//! The primary leaves sequence numbers out.

use crate::behaviours::{PER_MILLE, rule};
use crate::conditions::ByzantineAct;
use crate::fault::Behaviour;
use crate::knob::{Among, Knob, Takes};

pub(super) const SKIPPED_NUMBERS: Behaviour = Behaviour {
    name: "skipped-numbers",
    title: "Skipped sequence numbers",
    says: "Skips sequence numbers as primary. Nothing after a gap can be executed, and with large \
           steps all numbers would soon be used up.",
    by: Among::Serving,
    knobs: &[
        Knob::optional(
            "ahead",
            Takes::Number {
                min: 1,
                max: 1_000_000,
            },
            "How many numbers it skips. Default: one.",
        ),
        PER_MILLE,
    ],
    plan: |scope| {
        let ahead = scope.args.number("ahead").unwrap_or(1).unsigned_abs();
        rule(scope, ByzantineAct::LieWith("far-number", ahead))
    },
};
