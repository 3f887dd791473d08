//! The `slow` action, a timing failure that adds latency to messages.

use crate::base::time::Span;
use crate::fault::actions::{BOTH, FROM, KINDS, PER_MILLE, TO, add_link_rules};
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::network::{LinkEffect, Tail};
use crate::t;

pub(crate) const SLOW: Fault = Fault {
    name: names::SLOW,
    title: "Slow down",
    noun: "the slowdown",
    description: "Adds latency to a node's outgoing messages, to one link, or to the whole network.",
    start_template: |args| match args.name("tail") {
        Some("exponential") => {
            "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages[ from {from}][ to {to}][{?both} and back] \
             take {extra_ms} longer, and {spread_ms} more on average."
        }
        Some("pareto") => {
            "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages[ from {from}][ to {to}][{?both} and back] \
             take {extra_ms} longer, and more with a heavy tail of scale {spread_ms}."
        }
        _ => {
            "{Per_mille|All}[{?per_mille} of the][ {kinds}] messages[ from {from}][ to {to}][{?both} and back] \
             take {extra_ms} longer[, and up to {spread_ms} on top]."
        }
    },
    end_template: |_| "The slowdown of {kinds|all} messages[ from {from}][ to {to}][{?both} and back] ends.",
    family: Family::Timing,
    parameters: &[
        FROM,
        TO,
        BOTH,
        KINDS,
        PER_MILLE,
        Parameter::required(
            "extra_ms",
            ParameterType::Span,
            "The fixed delay added to each message.",
        ),
        Parameter::optional(
            "spread_ms",
            ParameterType::Span,
            "Jitter: a further random delay for each message. Default: none.",
        ),
        Parameter::optional(
            "tail",
            ParameterType::Choice(&["even", "exponential", "pareto"]),
            "The distribution of the random delay. Default: uniform.",
        ),
    ],
    has_duration: true,
    applies_to: |_| true,
    check,
    apply: |scope, network| {
        let tail = match scope.args.name("tail") {
            Some("exponential") => Tail::Exponential,
            Some("pareto") => Tail::Pareto,
            _ => Tail::Uniform,
        };
        let effect = LinkEffect::Delay {
            extra: scope.args.span("extra_ms").unwrap_or_default(),
            spread: scope.args.span("spread_ms").unwrap_or(Span::ZERO),
            tail,
        };
        add_link_rules(scope, network, effect);
        None
    },
};

fn check(args: &Args) -> Result<(), ValidationError> {
    if args.name("tail").is_some() && args.span("spread_ms").is_none() {
        return Err(ValidationError::new(
            "spread_ms",
            t!("is missing: a tail needs it"),
        ));
    }
    Ok(())
}
