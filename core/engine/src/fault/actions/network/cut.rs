//! The `cut` action, a link failure. It can affect one link, one direction, or all links of a node.

use crate::fault::actions::{BOTH, FROM, KINDS, TO, add_link_rules, always_valid};
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::network::LinkEffect;

pub(crate) const CUT: Fault = Fault {
    name: names::CUT,
    title: "Link failure",
    noun: "the link failure",
    description: "The link between two nodes delivers no messages, in one direction or both.",
    start_template: |args| {
        if args.flag("hold") {
            "Link failure: {kinds|all} messages[ from {from}][ to {to}][{?both} and back] are held back."
        } else {
            "Link failure: {kinds|all} messages[ from {from}][ to {to}][{?both} and back] are lost."
        }
    },
    end_template: |_| "The link failure for {kinds|all} messages[ from {from}][ to {to}][{?both} and back] ends.",
    family: Family::Partition,
    parameters: &[
        FROM,
        TO,
        BOTH,
        KINDS,
        Parameter::optional(
            "hold",
            ParameterType::Flag,
            "Messages are held back until the link recovers, instead of being lost.",
        ),
    ],
    has_duration: true,
    applies_to: |_| true,
    check: always_valid,
    apply: |scope, network| {
        let hold = scope.args.flag("hold");
        add_link_rules(scope, network, LinkEffect::Cut { hold });
        None
    },
};
