//! Timing failure: a slow CPU.

use crate::fault::actions::fine;
use crate::fault::{Family, Fault};
use crate::model::knob::{Knob, KnobType, NodeFilter};

pub(crate) const WEAKEN: Fault = Fault {
    name: "weaken",
    title: "Slow CPU",
    noun: "the slow CPU",
    says: "The node processes work more slowly. Network latency is unchanged.",
    tells: |_| "The CPU of {node} runs at {per_mille} of its speed.",
    ends: |_| "The CPU of {node} runs at normal speed again.",
    family: Family::Timing,
    knobs: &[
        Knob::required(
            "node",
            KnobType::Node(NodeFilter::Any),
            "The node whose CPU is slow.",
        ),
        Knob::required(
            "per_mille",
            KnobType::Number { min: 1, max: 1000 },
            "Its speed, relative to its normal speed.",
        ),
    ],
    lasts: true,
    fits: |spec| spec.uses.work,
    check: fine,
    apply: |scope, network| {
        let weak = scope.args.node("node").zip(scope.args.number("per_mille"));
        if let Some((node, per_mille)) = weak {
            network.weaken(scope.order, node, per_mille as u32);
        }
        None
    },
};
