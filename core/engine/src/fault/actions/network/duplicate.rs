//! The `duplicate` action, which makes messages arrive twice.

use crate::base::time::Span;
use crate::fault::actions::{BOTH, FROM, KINDS, PER_MILLE, TO, add_link_rules, always_valid};
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::network::LinkEffect;

pub(crate) const DUPLICATE: Fault = Fault {
    name: names::DUPLICATE,
    title: "Duplicate messages",
    noun: "the duplicates",
    description: "Messages on these links arrive twice.",
    start_template: |_| {
        "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages[ from {from}][ to {to}][{?both} and back] \
         arrive twice[, within {within_ms}]."
    },
    end_template: |_| "The duplication of {kinds|all} messages[ from {from}][ to {to}][{?both} and back] ends.",
    family: Family::Omission,
    parameters: &[
        FROM,
        TO,
        BOTH,
        KINDS,
        PER_MILLE,
        Parameter::optional(
            "within_ms",
            ParameterType::Span,
            "The duplicate arrives at most this long after the original. Default: 50 ms.",
        ),
    ],
    has_duration: true,
    applies_to: |_| true,
    check: always_valid,
    apply: |scope, network| {
        let within = scope.args.span("within_ms").unwrap_or(Span::from_ms(50));
        add_link_rules(scope, network, LinkEffect::Duplicate(within));
        None
    },
};
