//! The `weaken` action, a timing failure that slows down a node's CPU.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::primitives::membership::NodeFilter;

pub(crate) const WEAKEN: Fault = Fault {
    name: names::WEAKEN,
    title: "Slow CPU",
    noun: "the slow CPU",
    description: "The node processes its work and its messages more slowly. Network latency is unchanged.",
    start_template: |_| "The CPU of {node} runs at {per_mille} of its speed.",
    end_template: |_| "The CPU of {node} runs at normal speed again.",
    family: Family::Timing,
    parameters: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Any),
            "The node whose CPU is slow.",
        ),
        Parameter::required(
            "per_mille",
            ParameterType::Number { min: 1, max: 1000 },
            "Its speed, relative to its normal speed.",
        ),
    ],
    has_duration: true,
    applies_to: |_| true,
    check: always_valid,
    apply: |scope, network| {
        let weak = scope.args.node("node").zip(scope.args.number("per_mille"));
        if let Some((node, per_mille)) = weak {
            network.slow_cpu(scope.action_index, node, per_mille as u32);
        }
        None
    },
};
