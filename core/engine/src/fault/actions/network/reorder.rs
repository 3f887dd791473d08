//! The `reorder` action, which delays messages at random so that they overtake one another.

use crate::base::time::Span;
use crate::fault::actions::{BOTH, FROM, KINDS, PER_MILLE, TO, add_link_rules, always_valid};
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::network::{LinkEffect, Tail};

pub(crate) const REORDER: Fault = Fault {
    name: names::REORDER,
    title: "Reorder messages",
    noun: "the reordering",
    description: "Messages on these links may arrive out of order.",
    start_template: |_| {
        "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages[ from {from}][ to {to}][{?both} and \
            back] may arrive out of order[, up to {spread_ms} late]."
    },
    end_template: |_| "The reordering of {kinds|all} messages[ from {from}][ to {to}][{?both} and back] ends.",
    family: Family::Omission,
    parameters: &[
        FROM,
        TO,
        BOTH,
        KINDS,
        PER_MILLE,
        Parameter::optional(
            "spread_ms",
            ParameterType::Span,
            "Each message gets a uniformly random delay of up to this much. Default: 200 ms.",
        ),
    ],
    has_duration: true,
    applies_to: |_| true,
    check: always_valid,
    apply: |scope, network| {
        let spread = scope.args.span("spread_ms").unwrap_or(Span::from_ms(200));
        let effect = LinkEffect::Delay {
            extra: Span::ZERO,
            spread,
            tail: Tail::Uniform,
        };
        add_link_rules(scope, network, effect);
        None
    },
};
