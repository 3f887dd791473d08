//! The `silence` action, a fail-silent failure in which a node receives and computes, but sends
//! nothing.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::primitives::membership::NodeFilter;

pub(crate) const SILENCE: Fault = Fault {
    name: names::SILENCE,
    title: "Silence",
    noun: "the silence",
    description: "Fail-silent: the node receives and computes, but sends nothing. To other nodes it looks \
        like a crash.",
    start_template: |_| "{Node} falls silent.",
    end_template: |_| "The silence of {node} ends.",
    family: Family::Node,
    parameters: &[Parameter::required(
        "node",
        ParameterType::Node(NodeFilter::Any),
        "The node that falls silent.",
    )],
    has_duration: true,
    applies_to: |_| true,
    check: always_valid,
    apply: |scope, network| {
        if let Some(node) = scope.args.node("node") {
            network.silence(scope.action_index, node);
        }
        None
    },
};
