//! The `set-clock` action, which makes a node's clock jump forward or back.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::primitives::membership::NodeFilter;

pub(crate) const SET_CLOCK: Fault = Fault {
    name: names::SET_CLOCK,
    title: "Set the clock",
    noun: "the clock change",
    description: "The node's clock jumps forward or back. Its running timers are not affected.",
    start_template: |args| match args.number("offset_ms") {
        Some(..0) => "The clock of {node} is set back, by {offset_ms} ms.",
        _ => "The clock of {node} is set ahead, by {offset_ms} ms.",
    },
    end_template: |_| "",
    family: Family::Timing,
    parameters: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Any),
            "The node whose clock is set.",
        ),
        Parameter::required(
            "offset_ms",
            ParameterType::Number {
                min: -1_000_000_000,
                max: 1_000_000_000,
            },
            "The offset in whole milliseconds: positive sets it ahead, negative back.",
        ),
    ],
    has_duration: false,
    applies_to: |spec| spec.uses.clock,
    check: always_valid,
    apply: |scope, network| {
        let set = scope.args.node("node").zip(scope.args.number("offset_ms"));
        if let Some((node, ms)) = set {
            network.set_clock(node, ms * 1000, scope.now);
        }
        None
    },
};
