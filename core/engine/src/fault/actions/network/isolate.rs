//! The `isolate` action, which partitions one node from all others.

use super::partition::isolating;
use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::primitives::membership::NodeFilter;

pub(crate) const ISOLATE: Fault = Fault {
    name: names::ISOLATE,
    title: "Cut off",
    noun: "the cut-off",
    description: "A partition cuts one node off from all other nodes, clients included. It keeps running.",
    start_template: |_| "{Node} is cut off from all other nodes[{?hold}; messages are held back].",
    end_template: |_| "{Node} is no longer cut off.",
    family: Family::Partition,
    parameters: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Any),
            "The node that is cut off.",
        ),
        Parameter::optional(
            "hold",
            ParameterType::Flag,
            "Its messages are held back until the isolation ends, instead of being lost.",
        ),
    ],
    has_duration: true,
    applies_to: |_| true,
    check: always_valid,
    apply: |scope, network| {
        network.add_partition(isolating(scope, &[scope.args.node("node")?]));
        None
    },
};
